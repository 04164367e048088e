/** Reads the conditions of a check. */
import { isMap } from 'yaml';
import { relaxedJsonPath } from '../../kube/notation/json-path.ts';
import { quantityError } from '../../kube/notation/quantity.ts';
import { reportProblem, type YamlCursor, yamlScalar, yamlString } from '../../lessons/format/yaml-cursor.ts';
import {
  comparisonIn,
  type FieldPatterns,
  type LabCondition,
  type ObjectCondition,
  type ValuePattern,
} from '../../protocol/lab.ts';
import { Fields, itemsOf } from './fields.ts';
import { type Files, filesNamedIn } from './read-steps.ts';

const OBJECT_FIELDS =
  'object labels where terminating count has lacks unchanged ready endpoints when while'.split(' ');

function readPattern(place: YamlCursor | undefined, fallback: ValuePattern = []): ValuePattern {
  if (place === undefined) return fallback;
  return itemsOf(place).map((item) => {
    const pattern = String(yamlScalar(item));
    const bound = comparisonIn(pattern)?.bound;
    if (bound !== undefined && quantityError(bound) !== undefined)
      reportProblem(item, `${item.path} compares with "${bound}", which is not a number or a quantity`);
    return pattern;
  });
}

function checkedPath(path: string, place: YamlCursor): string {
  const parsed = relaxedJsonPath(path);
  if (typeof parsed === 'string') reportProblem(place, `"${path}" is not a valid JSONPath: ${parsed}`);
  return path;
}

const readFieldPatterns = (fields: ReadonlyMap<string, YamlCursor>): FieldPatterns =>
  Object.fromEntries([...fields].map(([path, place]) => [checkedPath(path, place), readPattern(place)]));

function readObjectCondition(place: YamlCursor): ObjectCondition {
  const fields = new Fields(place, OBJECT_FIELDS);
  const key = fields.string('object');
  if (!/^[^/\s]+(\/[^/\s]+){1,2}$/.test(key))
    reportProblem(place, `"${key}" is not an object key such as pods/default/web or nodes/node-1`);
  const when = fields.oneOf('when', ['now', 'always', 'once']);
  const period = fields.get('while');
  if (period !== undefined && when === 'now')
    reportProblem(period, `${period.path} needs "when: always" or "when: once"`);
  return {
    kind: 'objects',
    key,
    labels: Object.fromEntries(
      [...fields.mapping('labels')].map(([name, value]) => [name, yamlString(value)]),
    ),
    where: readFieldPatterns(fields.mapping('where')),
    includesTerminatingPods: fields.flag('terminating'),
    count: readPattern(fields.get('count'), ['>= 1']),
    has: readFieldPatterns(fields.mapping('has')),
    lacks: readFieldPatterns(fields.mapping('lacks')),
    unchanged: fields.list('unchanged').map((path) => checkedPath(yamlString(path), path)),
    isReady: fields.flag('ready'),
    endpoints: readPattern(fields.get('endpoints')),
    when,
    ...(period && { while: readObjectCondition(period) }),
  };
}

function readCondition(place: YamlCursor, files: Files): LabCondition {
  const has = (name: string): boolean => isMap(place.node) && place.node.has(name);
  if (has('object')) return readObjectCondition(place);
  if (has('run')) {
    const fields = new Fields(place, ['run', 'exit', 'prints', 'omits']);
    const line = fields.string('run').trimEnd();
    return {
      kind: 'command',
      line,
      files: filesNamedIn(line, files),
      exit: readPattern(fields.get('exit'), ['0']),
      prints: fields.strings('prints'),
      omits: fields.strings('omits'),
    };
  }
  if (has('responses')) {
    const fields = new Fields(place, ['responses', 'percent']);
    const percent = readPattern(fields.get('percent'), ['100']);
    return { kind: 'responses', status: readPattern(fields.get('responses')), percent };
  }
  if (has('any')) {
    const conditions = readConditions(new Fields(place, ['any']).list('any'), files);
    if (conditions.length === 0) reportProblem(place, `${place.path}.any needs at least one condition`);
    return { kind: 'any', conditions };
  }
  reportProblem(place, `${place.path} must be a mapping with one of: object, run, responses, any`);
  return { kind: 'any', conditions: [] };
}

export const readConditions = (places: readonly YamlCursor[], files: Files): readonly LabCondition[] =>
  places.map((place) => readCondition(place, files));
