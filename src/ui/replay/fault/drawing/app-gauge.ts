/** An app's replicas as blocks: solid while a Pod is Ready, and an outline for each one that is missing. */
import type { App } from '../../../../kube/relations/app.ts';
import { counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, firstFitting, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { bold, code, inkOf, noteBox, TONES } from '../../../shapes/basics.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { appStateOf } from '../app.ts';
import type { Context } from './context.ts';

const BLOCKS_MAX = 10;

export function appGauge({ trace, us, cluster, scale, t }: Context, app: App, width: number): Child {
  const { ready, running, desired } = appStateOf(trace, us, app);
  // During a rollout, more Pods than desired may be Ready.
  const all = Math.max(desired.count, ready.length);
  if (all === 0) return undefined;
  const pod = ready[0] ?? running[0];
  const colour = pod ? cluster.colourOf(pod.object) : TONES.plain;
  const ink = inkOf(TONES[ready.length < all ? 'warning' : 'good']);
  const blocksOf = (size: number): readonly Box[] =>
    Array.from({ length: all }, (_, i) =>
      row({
        width: size * 1.6,
        height: size * 1.1,
        paint: blockLook({ state: i < ready.length ? 'ready' : 'off' }, colour).paint,
      }),
    );
  const contrast = { text: t('replay.fault.app.running', { n: running.length }), tone: 'warning' } as const;
  return firstFitting([scale.subject, scale.label, 13], { width }, (size) =>
    row(
      { gap: size / 2, justify: 'centre', evidence: desired.evidence },
      code(elide(app.name, 14), size, inkOf(colour)),
      all <= BLOCKS_MAX && size > 13 && row({ gap: 4 }, ...blocksOf(size)),
      bold(t('replay.fault.app.ready', { n: ready.length, all }), size, ink),
      running.length !== ready.length && { ...noteBox(contrast, size), evidence: counted(running) },
    ),
  );
}
