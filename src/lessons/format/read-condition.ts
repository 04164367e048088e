import type { Condition, Fields, Measure, MessageCondition } from './lesson.ts';
import {
  reportProblem,
  yamlFields,
  yamlNumber,
  type YamlCursor,
  yamlScalar,
  yamlString,
  yamlEnum,
} from './yaml-cursor.ts';

const CHARTS = [
  'scheduling-cycle',
  'binding-cycle',
  'pod-worker',
  'container',
  'sandbox',
  'image',
  'reconcile',
  'raft-role',
  'lease-election',
] as const;

const SHAPES = {
  message: ['message', 'from', 'to', 'about'],
  object: ['object', 'has', 'count'],
  gone: ['gone'],
  state: ['state', 'chart', 'about'],
  prints: ['prints', 'session'],
  requests: ['requests', 'count'],
} as const;

const textAt = (fields: ReadonlyMap<string, YamlCursor>, name: string, otherwise = ''): string => {
  const place = fields.get(name);
  return place === undefined ? otherwise : yamlString(place);
};

export function readFields(place: YamlCursor | undefined): Fields {
  if (place === undefined) return {};
  return Object.fromEntries([...yamlFields(place)].map(([path, value]) => [path, yamlScalar(value)]));
}

/** What a step waits for. */
export function readCondition(place: YamlCursor): Condition | null {
  const all = [...new Set(Object.values(SHAPES).flat())];
  const fields = yamlFields(place, all);
  const kinds = Object.keys(SHAPES) as (keyof typeof SHAPES)[];
  const kind = kinds.find((name) => fields.has(name));
  if (kind === undefined) {
    reportProblem(place, `${place.path} must say one of: ${kinds.join(', ')}`);
    return null;
  }
  const allowed: readonly string[] = SHAPES[kind];
  for (const [name, field] of fields)
    if (!allowed.includes(name))
      reportProblem(
        field,
        `${place.path} waits for "${kind}" and has no field "${name}"; it may have: ${allowed.join(', ')}`,
      );
  const main = textAt(fields, kind);
  const count = fields.get('count');
  switch (kind) {
    case 'message':
      return {
        kind,
        verb: main,
        from: textAt(fields, 'from'),
        to: textAt(fields, 'to'),
        about: textAt(fields, 'about'),
      };
    case 'object':
      return {
        kind,
        key: main,
        has: readFields(fields.get('has')),
        count: count === undefined ? null : yamlNumber(count, 0, 1000),
      };
    case 'gone':
      return { kind: 'object', key: main, has: {}, count: 0 };
    case 'state':
      return {
        kind,
        to: main,
        chart: yamlEnum(fields.get('chart') ?? place, CHARTS),
        about: textAt(fields, 'about'),
      };
    case 'prints':
      return { kind, text: main, session: textAt(fields, 'session', 't1') };
    case 'requests':
      return { kind, answer: main, count: count === undefined ? 1 : yamlNumber(count, 1, 1000) };
  }
}

/** Words for what the run is asked; the first that stands there says which it is. */
const MEASURES = [
  'field',
  'count',
  'running',
  'minutes-since',
  'seconds-since',
  'sender',
  'messages',
  'receivers',
  'requests',
  'leader',
] as const;

/** How the run is asked for the answer. */
export function readMeasure(place: YamlCursor): Measure | null {
  const fields = yamlFields(place, [...MEASURES, 'of', 'has', 'since', 'at', 'nth']);
  const kind = MEASURES.find((name) => fields.has(name));
  switch (kind) {
    case undefined:
      reportProblem(place, `${place.path} must say one of: ${MEASURES.join(', ')}`);
      return null;
    case 'field':
      if (!fields.has('of'))
        reportProblem(place, `${place.path} names a field and needs "of": the object's key`);
      return { kind, of: textAt(fields, 'of'), path: textAt(fields, kind) };
    case 'count':
      return { kind, key: textAt(fields, kind), has: readFields(fields.get('has')) };
    case 'running':
      return { kind, pods: textAt(fields, kind) };
    case 'minutes-since':
      return { kind: 'minutes', since: textAt(fields, kind) };
    case 'seconds-since':
      return { kind: 'seconds', since: textAt(fields, kind) };
    case 'requests':
      return { kind, answer: textAt(fields, kind) };
    case 'leader': {
      const nth = fields.get('nth');
      return { kind, of: textAt(fields, kind), nth: nth === undefined ? 0 : yamlNumber(nth, 1, 9) };
    }
    case 'sender':
    case 'messages':
    case 'receivers': {
      const message = readMessage(fields.get(kind) as YamlCursor);
      if (message === null) return null;
      return kind === 'sender' ? { kind, message } : { kind, message, since: textAt(fields, 'since') };
    }
  }
}

function readMessage(place: YamlCursor): MessageCondition | null {
  const message = readCondition(place);
  if (message?.kind === 'message') return message;
  reportProblem(place, `${place.path} must tell of a message: { message: POST, about: … }`);
  return null;
}
