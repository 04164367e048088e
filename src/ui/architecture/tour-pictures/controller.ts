/** The ReplicaSet controller counts its Pods, and creates the one that is missing. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { moreLine } from '../../forms/parts/fold.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { figure } from '../../forms/parts/marks.ts';
import { FLOOR, panel, titleRow } from '../../forms/parts/panels.ts';
import { fieldRow, paper } from '../../forms/parts/records.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, INK, inkOf, type Scale, surface, TONES } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { plain } from '../../story/poses/fields.ts';
import { API_COLOUR, servedBox, copyBox, middle, podRecord, type TourPod } from './parts.ts';

const PODS_MAX = 3;

export interface Shortfall {
  readonly desired: number;
  readonly existing: readonly TourPod[];
  readonly created: TourPod;
}

const gapBox = (n: number, scale: Scale, t: Translate): Box =>
  centred(
    { padding: scale.gap, paint: surface('none', { stroke: TONES.warning, strokeWidth: 2, isDashed: true }) },
    bold(t('architecture.missingPods', { n }), scale.subject, inkOf(TONES.warning)),
  );

export const reconcileDrawing =
  ({ desired, existing, created }: Shortfall, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, { app, colour }] = [sketch, created];
    const owner = paper(
      { key: 'owner', kind: 'ReplicaSet', name: app, colour },
      scale,
      fieldRow(plain('replicas', desired), colour, scale),
    );
    const records = (isNarrow ? row : column)(
      { gap: scale.padding * 2, grow: 1, justify: 'centre', align: 'stretch' },
      owner,
      { ...podRecord(created, '', scale), cue: 0.9 },
    );
    const pods = column(
      { gap: scale.gap * (isNarrow ? 1 : 2) },
      ...existing.slice(0, PODS_MAX).map((pod) => copyBox(pod, scale)),
      moreLine(existing.length - PODS_MAX, scale, t),
      gapBox(desired - existing.length, scale, t),
    );
    const counts = (isNarrow ? column : row)(
      { gap: isNarrow ? 0 : scale.padding, align: 'centre', justify: 'centre' },
      figure(String(desired), t('architecture.desired'), INK, scale),
      bold('≠', scale.subject * 1.8, inkOf(TONES.warning)),
      figure(String(existing.length), t('architecture.actual'), inkOf(TONES.warning), scale),
    );
    const loop = panel(
      { grow: 1, paint: FLOOR },
      scale,
      bold(t('stage.controller', { kind: 'ReplicaSet' }), scale.subject),
      row({ gap: scale.padding, grow: 1 }, pods, SPACER, counts, SPACER),
    );
    const controller = panel(
      { id: 'controller', grow: 2 },
      scale,
      titleRow('controllers', 'kube-controller-manager', { ...scale, lettersMax: 28 }),
      loop,
    );
    sketch.fill(
      middle(flow(sketch, {}, servedBox(scale, t, records), lane(scale.subject * 6, 46), controller)),
    );
    const trail = (index: number, verb: string) => ({ verb, colour: API_COLOUR, turn: { index, count: 2 } });
    connect(sketch, 'apiserver', 'controller', {
      ...trail(0, t('map.watch')),
      isDotted: true,
      at: isNarrow ? 0.1 : 0.38,
    });
    connect(sketch, 'controller', 'apiserver', {
      ...trail(1, t('architecture.create')),
      at: isNarrow ? 0.55 : 0.78,
    });
  };
