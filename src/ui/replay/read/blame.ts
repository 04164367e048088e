/** Below the records of a read: the field that is to blame for an autoscaler's `<unknown>`. Other problems name themselves. */
import { lacksMetric } from '../../../kube/printers/workloads.ts';
import { SETUP_SESSION } from '../../../protocol/terminal.ts';
import { type Box, column } from '../../diagram/box.ts';
import { diagnosisAt } from '../../narration/diagnosis-at.ts';
import { clipped, inkOf, TONES } from '../../shapes/basics.ts';
import { type Culprit, culpritOf } from '../parts/culprit.ts';
import type { Contents, Room } from '../parts/answer.ts';
import type { Reading } from './reading.ts';
import { recordCard } from './records.ts';

const ROWS_MAX = 3;
const SHARE_MAX = 0.42;
const GAP = 4;

const known = new WeakMap<Reading, Culprit | undefined>();

/** Undefined until the rules of the diagnosis have been loaded. A record that is read shows its own fields. */
function blamedFor(read: Reading): Culprit | undefined {
  const { terminal, cluster, focus, form } = read;
  const key = focus.returned.find(
    (one) => lacksMetric(one.object) && terminal.lines.some((line) => line.stamp && line.key === one.key),
  )?.key;
  const isShort = (form === 'list' || form === 'record') && focus.returned.length <= ROWS_MAX;
  // It would give away the answer of a lab.
  const isLab = cluster.trace.logCount(SETUP_SESSION, cluster.us) > 0;
  if (known.has(read) || key === undefined || !isShort || isLab) return known.get(read);
  const chains = diagnosisAt(cluster.trace, cluster.us)?.chains;
  if (chains === undefined) return undefined;
  const cause = chains.find(({ affected }) => affected.includes(key))?.rootCause;
  const isOther = cause && focus.returned.every((one) => one.key !== cause.subject);
  known.set(read, isOther ? culpritOf(cause, read) : undefined);
  return known.get(read);
}

function blameBox(culprit: Culprit, { cluster, t }: Reading, room: Room): Box {
  const size = Math.min(room.size, room.scale.label);
  return column(
    { gap: 2 },
    clipped(t('replay.read.blamed'), size, room.width, inkOf(TONES.warning), true),
    recordCard(culprit, { colour: cluster.colourOf(culprit.object), role: 'context' }, { ...room, size }, [
      culprit.field,
    ]),
  );
}

export function withBlame(
  read: Reading,
  room: Room,
  build: (read: Reading, room: Room) => Contents,
): Contents {
  const culprit = blamedFor(read);
  const blame = culprit && blameBox(culprit, read, room);
  if (blame === undefined || blame.height > room.height * SHARE_MAX) return build(read, room);
  const contents = build(read, { ...room, height: room.height - blame.height - GAP });
  return { ...contents, box: column({ gap: GAP }, { ...contents.box, grow: 1 }, blame) };
}
