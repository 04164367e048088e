/** kube-apiserver's shelf of kinds, which a CRD extends, with the custom resource in etcd and its operator. */
import { type KubeObject, parseApiVersion } from '../../../../kube/json/value.ts';
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import { type ProgramCall, resultsOf } from '../../../../protocol/program-call.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { operatorLegsOf } from './operator-legs.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Cited, counted, inferred } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { requestModelOf, sceneFactsOf } from '../../../trace/api-requests/request-model.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
import {
  code,
  GROUND,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { statusField, usualFields } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { keepTop, moreLine } from '../../parts/fold.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { apiserverPanel, etcdPanel } from '../../parts/panels.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { contextNamespaceOf } from '../kubectl-request.ts';
import { valueAt } from '../manifest/field-values.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { ABSENT, clientPanel, clientWidthOf, drawChain, kubectlPanel, noteOf } from '../cards.ts';
import { ARRIVED, drawMessage, exchangeOf, shownWriteOf } from '../exchange.ts';
import { DEFINITIONS, podsWatching } from '../watching-pods.ts';
import '../../../cluster-model/texts.ts';

const BUILT_IN = { Pod: 'pods', Service: 'services', Deployment: 'deployments.apps' } as const;
const SHEETS_MAX = 3;
const FIELDS_MAX = 2;
const COLOUR = REQUEST_COLOUR;

interface CustomKind {
  readonly resource: string;
  readonly name: string;
  readonly definition: Definition | undefined;
  /** The field for which validation has rejected the latest request. */
  readonly rejected: { readonly name: string; readonly text: string } | undefined;
}

function rejectedFieldOf({ trace, us }: Reading, request: HopEvent): CustomKind['rejected'] {
  const model = requestModelOf(trace, request, us);
  const path = model.refusal?.kind === 'invalid' ? model.refusal.fields[0]?.path.split('.') : undefined;
  if (path === undefined) return undefined;
  const name = path.at(-1) ?? '';
  const value = valueAt(sceneFactsOf(trace, model)?.sent, path);
  return { name, text: value === undefined ? name : `${name}: ${JSON.stringify(value)}` };
}

function drawerRow(
  { t }: Reading,
  kind: string,
  objects: readonly Cited[] | undefined,
  colour: string,
  scale: Scale,
): Box {
  const count = objects?.length;
  const sheet = row({
    width: scale.label,
    height: scale.subject,
    paint: sheetSurface(colour, 0.5),
    cue: ARRIVED,
  });
  return row(
    { gap: 4 },
    code(elide(kind, 14), scale.subject, colour === QUIET ? 'var(--t2)' : inkOf(colour)),
    SPACER,
    ...Array.from({ length: Math.min(count ?? 0, SHEETS_MAX) }, () => sheet),
    objects && {
      ...word(count === 0 ? t('form.kinds.none') : String(count), scale.label, 'var(--t1)'),
      evidence: counted(objects),
    },
  );
}

function schemaRows({ t }: Reading, { definition, rejected }: CustomKind, scale: Scale): readonly Child[] {
  const version = definition?.spec.versions.find(({ storage }) => storage);
  const fields = Object.entries(version?.schema?.openAPIV3Schema?.properties?.['spec']?.properties ?? {});
  const invalid = rejected?.name;
  return [
    word(elide(`/apis/${definition?.spec.group}/${version?.name}`, 26), scale.label, 'var(--t2)'),
    ...keepTop(fields, FIELDS_MAX, ([name]) => Number(name === invalid)).map(
      ([name, { type = '', minimum }]) =>
        row(
          { gap: scale.gap, grow: 1, padding: [0, scale.gap], paint: surface(GROUND) },
          code(elide(name, 10), (scale.subject + scale.label) / 2),
          SPACER,
          code(
            minimum === undefined ? type : `${type} ≥ ${minimum}`,
            scale.label,
            name === invalid ? TONES.bad : 'var(--t2)',
          ),
        ),
    ),
    row(
      { height: scale.label * 1.5 },
      rejected && noteOf(elide(rejected.text, 22), 'bad', scale),
      SPACER,
      moreLine(fields.length - FIELDS_MAX, scale, t),
    ),
  ];
}

function shelfBox(reading: Reading, kind: CustomKind, { scale, isNarrow }: Sketch): Box {
  const { trace, us, t } = reading;
  const padding = [scale.gap, scale.padding] as const;
  const objectsIn = (prefix: string) =>
    trace.objectsAt(us, prefix).map(({ key }) => ({ evidence: evidenceAt(trace, key, us) }));
  const builtIn = Object.entries(BUILT_IN)
    .slice(0, isNarrow ? 1 : undefined)
    .map(([name, resource]) => {
      const objects = reading.has(`with:${resource}`)
        ? objectsIn(`${resource}/${contextNamespaceOf(reading)}/`)
        : undefined;
      const paint = objects === undefined ? surface('var(--s2)', { stroke: LINE }) : HIGHLIGHT;
      return column({ id: `kind:${name}`, padding, paint }, drawerRow(reading, name, objects, QUIET, scale));
    });
  const evidence = evidenceAt(trace, DEFINITIONS + kind.resource, us);
  const own = { id: 'kind:custom', evidence, grow: 1, gap: scale.gap / 2, padding, cue: ARRIVED };
  return column(
    { grow: 1, gap: scale.gap },
    word(t('form.kinds.served'), scale.label, 'var(--t2)'),
    ...builtIn,
    kind.definition
      ? column(
          { ...own, paint: surface(tint(COLOUR), { stroke: COLOUR, strokeWidth: 2.5 }) },
          drawerRow(reading, kind.name, objectsIn(`${kind.resource}/`), COLOUR, scale),
          ...schemaRows(reading, kind, scale),
        )
      : column(
          { ...own, paint: ABSENT },
          drawerRow(reading, kind.name, undefined, QUIET, scale),
          noteOf(t('form.kinds.unknown'), 'bad', scale),
        ),
  );
}

function recordsOf(
  reading: Reading,
  { resource, name: kind, definition }: CustomKind,
  scale: Scale,
): readonly Child[] {
  const { trace, us, cluster, t } = reading;
  const key =
    reading.subjects.find((one) => one.startsWith(`${resource}/`)) ??
    trace.objectsAt(us, `${resource}/`)[0]?.key ??
    trace.objectWrites.findLast(
      (one) =>
        (!definition || reading.has('with:deleted')) && one.atUs <= us && one.key.startsWith(`${resource}/`),
    )?.key;
  const object = cluster.get(key ?? '');
  const deleted = noteOf(t('form.api.deleted'), 'bad', scale);
  const fieldsOf = (own: KubeObject): readonly Field[] => [
    ...usualFields(own, cluster, t).slice(0, FIELDS_MAX),
    own['status']
      ? (statusField(own) ?? { name: 'status', value: '…', look: 'text' })
      : { name: 'status', value: t('form.kinds.empty'), look: 'blank' },
  ];
  const missing = reading.setting('with:missing');
  const wide = { ...scale, subject: Math.min(scale.subject, 20), lettersMax: 28 };
  return [
    lastVersionOf(trace, DEFINITIONS + resource, us) &&
      paper(
        {
          key: DEFINITIONS + resource,
          evidence: evidenceAt(trace, DEFINITIONS + resource, us),
          kind: 'CustomResourceDefinition',
          name: resource,
          colour: COLOUR,
          isAbsent: !definition,
        },
        wide,
        !definition && deleted,
      ),
    key !== undefined &&
      paper(
        {
          key,
          evidence: evidenceAt(trace, key, us),
          kind,
          name: lastSegmentOf(key),
          colour: COLOUR,
          isAbsent: !object,
        },
        scale,
        ...(object
          ? fieldsOf(object).map((field) =>
              fieldRow({ ...field, name: elide(field.name, 12) }, COLOUR, { ...scale, lettersMax: 12 }),
            )
          : [deleted]),
      ),
    missing !== undefined &&
      paper(
        {
          key: 'missing',
          evidence: inferred('illustration'),
          kind: missing,
          name: lastSegmentOf(key ?? ''),
          colour: COLOUR,
          isAbsent: true,
        },
        scale,
        word(t('form.kinds.wouldCreate'), scale.label, 'var(--t2)'),
      ),
  ].map((box) => box && { ...box, cue: ARRIVED });
}

function operatorBox({ t }: Reading, kind: string, pod: string | undefined, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const width = clientWidthOf(sketch) - 2 * scale.padding;
  return clientPanel(
    sketch,
    {
      id: 'operator',
      symbol: 'controllers',
      name: t('clusterScene.operator', { kind }),
      ...(!pod && { paint: ABSENT }),
    },
    noteOf(pod ? elide(lastSegmentOf(pod), 18) : t('form.api.notRunning'), pod ? 'good' : 'bad', scale, 0.3),
    !isNarrow && paragraph(t('form.kinds.reconciles'), scale.label, width, 'var(--t2)'),
  );
}

/** What an operator has last done, or without one, what it would do. */
function drawLoop(sketch: Sketch, reading: Reading, resource: string, pod: string | undefined): void {
  const { t } = reading;
  const [operator, server] = [sketch.rectOf('operator'), sketch.rectOf('apiserver')];
  const { watch, write } =
    pod === undefined
      ? {
          watch: { verb: t('form.kinds.wouldWatch'), evidence: inferred('illustration') },
          write: { verb: t('form.kinds.wouldWrite'), evidence: inferred('illustration') },
        }
      : operatorLegsOf(reading, resource, pod);
  const look = { count: 2, colour: pod === undefined ? 'var(--t2)' : COLOUR };
  if (watch) drawMessage(sketch, 'loop:watch', server, operator, { ...look, ...watch, index: 0, side: -1 });
  if (write) drawMessage(sketch, 'loop:write', operator, server, { ...look, ...write, index: 1, side: 1 });
}

/** The kind of a manifest in the resource's API group that kubectl has not found. */
const unknownKindOf = (programs: readonly ProgramCall[], resource: string): string | undefined =>
  programs
    .flatMap((program) => resultsOf(program, 'unknown-kind'))
    .findLast(
      ({ version = '' }) => parseApiVersion(version).group === resource.slice(resource.indexOf('.') + 1),
    )?.name;

export const kindsForm = defineForm(declaration, (reading) => {
  const { trace, us, key, subjects, cluster } = reading;
  const named = key || (subjects.find((one) => cluster.get(one)) ?? '');
  const resource = named.replace(DEFINITIONS, '').split('/')[0] ?? '';
  const command = latestCommand(trace, us);
  const name =
    (lastVersionOf(trace, DEFINITIONS + resource, us) as Definition | undefined)?.spec.names.kind ??
    unknownKindOf(command?.programs ?? [], resource);
  if (name === undefined) return undefined;
  const pod = podsWatching(trace, us, `${resource}/`)[0];
  const hasOperator = pod !== undefined || reading.has('with:operator');
  const request = shownWriteOf(
    reading,
    ({ from, subject, atUs }) =>
      from === KUBECTL &&
      (subject === DEFINITIONS + resource || subject.split('/')[0] === resource) &&
      atUs >= (command?.prompt.atUs ?? 0),
  );
  const exchange = request && !hasOperator ? exchangeOf(reading, request) : undefined;
  const definition = cluster.index.get<Definition>(DEFINITIONS + resource);
  const kind = {
    resource,
    name,
    definition,
    rejected: request && rejectedFieldOf(reading, request),
  };

  return (sketch) => {
    const { scale } = sketch;
    const clients = [kubectlPanel(reading, sketch), hasOperator && operatorBox(reading, name, pod, sketch)];
    const server = apiserverPanel(
      scale,
      { grow: 1, width: scale.subject * 13 },
      shelfBox(reading, kind, sketch),
    );
    const size = { width: scale.subject * 12, height: scale.subject * 12, gap: scale.gap * 1.5 };
    drawChain(
      sketch,
      [clients, server, etcdPanel(scale, size, ...recordsOf(reading, kind, scale))],
      exchange,
    );
    if (hasOperator) drawLoop(sketch, reading, resource, pod);
  };
});
