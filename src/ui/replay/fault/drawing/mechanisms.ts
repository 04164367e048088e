/** What a node's daemons show of their work: the kubelet's lists and probes, and the kernel's rules. */
import { type Cited, counted, stateOf } from '../../../../protocol/evidence.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import {
  bold,
  clipped,
  failureMark,
  GROUND,
  icon,
  INK,
  LINE,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { wrappedNote } from '../../../shapes/card.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { servicesAt, type Site, trialKindOf } from '../node/site.ts';
import { areEqual } from '../view.ts';
import { type Context, WORK_CUE } from './context.ts';

const CELLS_MAX = 2;
const PROBES_MAX = 6;

/** A sheet for each Pod that the API assigns to the node, and a block for each that the runtime runs. */
export function listsBox(context: Context): Child {
  const { trace, lists, site, cluster, t, scale, isNarrow } = context;
  if (lists === undefined || site === undefined) return undefined;
  const { label, subject } = scale;
  const side = (name: 'desired' | 'running') => {
    const cells = site.pods
      .filter(({ key }) => lists[name].includes(key))
      .map(({ object }) => {
        const colour = cluster.colourOf(object);
        const paint =
          name === 'desired' ? sheetSurface(colour, 0.3) : blockLook({ state: 'ready' }, colour).paint;
        return row({ width: subject * 0.7, height: subject, paint });
      });
    const desired = lists.desired.map((key) => ({ evidence: evidenceAt(trace, key, lists.atUs) }));
    return column(
      {
        evidence: name === 'desired' ? counted(desired) : stateOf(site.engine, lists.atUs),
        align: 'centre',
        gap: 2,
      },
      row({ gap: 3 }, ...cells.slice(0, isNarrow ? 0 : CELLS_MAX), bold(String(cells.length), subject)),
      word(t(`replay.node.${name}.label`), label, 'var(--t2)'),
    );
  };
  const isEqual = areEqual(lists);
  const sign = bold(isEqual ? '=' : '≠', subject * 1.4, TONES[isEqual ? 'good' : 'bad']);
  return row({ gap: 4 }, side('desired'), { ...sign, cue: WORK_CUE }, side('running'));
}

/** One mark for each failure that the probe's threshold allows. */
export const probesBox = ({ failures, scale, us }: Context, kubelet: PartId): Child =>
  failures !== undefined &&
  row(
    { gap: 3, cue: 0.6, evidence: stateOf(kubelet, us) },
    ...Array.from({ length: Math.min(failures, PROBES_MAX) }, () => failureMark(scale.label)),
  );

/** The rules that kube-proxy or the policy agent had written when the fault began. */
export function rulesBox(context: Context, site: Site, width: number): Box {
  const { trial, t, scale, fold, flows = [] } = context;
  const { trace, action, role, service, engine } = site;
  const { label } = scale;
  const isUsed = (key: string) => key === service?.key && flows.some(({ stops }) => stops[0] === engine);
  const rule = (name: string, note: Note & Cited) =>
    column(
      {
        evidence: note.evidence,
        width,
        padding: [3, 6],
        gap: 1,
        paint: surface(GROUND, {
          stroke: note.tone === 'plain' ? LINE : TONES[note.tone],
          isDashed: note.tone === 'bad',
          strokeWidth: 1.6,
        }),
      },
      clipped(name, label, width - 12, INK, true),
      row(
        { gap: 4 },
        note.tone === 'plain' && icon('plain', label, INK),
        note.tone === 'plain' ? word(note.text, label, INK) : wrappedNote(note, label, width - 12),
      ),
    );
  const rules =
    role === 'proxy'
      ? servicesAt(trace, action.atUs)
          .toSorted((a, b) => Number(b.key === service?.key) - Number(a.key === service?.key))
          .map(({ key, name, ready }) =>
            rule(name, {
              text: t('replay.node.targets.label', { n: ready.length }),
              tone: isUsed(key) ? 'good' : 'plain',
              evidence: evidenceAt(trace, key, action.atUs),
            }),
          )
      : trace.objectsAt(action.atUs, 'networkpolicies.networking.k8s.io/').map(({ key }) =>
          rule(key.split('/').at(-1) ?? '', {
            text: t('replay.node.enforced.label'),
            tone: 'plain',
            evidence: evidenceAt(trace, key, action.atUs),
          }),
        );
  const kind = trialKindOf(site);
  return column(
    { id: 'rules', gap: 4 },
    fold < 2 && word(t('replay.node.rules.label', { kind, n: rules.length }), label, 'var(--t2)'),
    ...rules.slice(0, trial && fold > 1 ? 0 : 1),
    trial && { ...rule(t('replay.node.trial.label', { kind }), trial), cue: WORK_CUE },
  );
}
