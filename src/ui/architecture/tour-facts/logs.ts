/** Reads the pictures of the log pipeline. */
import { timeText } from '../../../kube/notation/time.ts';
import { observed } from '../../../protocol/evidence.ts';
import { arrowsOf } from './citations.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { linesOfPod, logJourneyOf } from '../../forms/parts/log-journey.ts';
import { clusterAt } from '../../replay/parts/places.ts';
import { frontPodAt } from '../model/recent-calls.ts';
import { readPicture } from '../tour-pictures/filebeat.ts';
import type { PodLine, TimedLine } from '../tour-pictures/log-lines.ts';
import type { Picture } from '../tour-pictures/parts.ts';
import { appPodsOf, NODES_MAX, runtimeOf, type Source } from './source.ts';

/** The latest lines may still be on their way to Elasticsearch. */
const RECENT_LINES_MAX = 12;

const timedOf = ({ id, text, atUs }: LogEvent): TimedLine => ({
  evidence: observed(id),
  text,
  time: timeText(atUs, EPOCH_SECONDS).slice(11, 19),
});

/** One stored line of the same app from each node, and one of another app. */
function storedLinesOf({ trace, us }: Source): readonly PodLine[] {
  const found = appPodsOf(clusterAt(trace, us)).flatMap((pod) => {
    // The lines of scrapes would recall Prometheus.
    const own = linesOfPod(trace, pod.key, us).filter(({ text }) => !text.includes('/metrics'));
    const recent = own.slice(-RECENT_LINES_MAX);
    const at = recent.findLastIndex((one) => logJourneyOf(trace, one, us).searchableUs !== undefined);
    const [line, earlier] = [recent[at], recent.slice(Math.max(0, at - 2), at).map(timedOf)];
    const { read, received, indexed } = logJourneyOf(trace, line, us);
    const arrows = arrowsOf({ read: read && trace.answerOf(read.id), ship: received, index: indexed });
    return line && arrows ? { pod, ...timedOf(line), earlier, arrows } : [];
  });
  const nodes = [...new Set(found.map(({ pod }) => pod.node))].slice(0, NODES_MAX);
  const front = frontPodAt(trace, us);
  const colour = found.find(({ pod }) => pod.key === front)?.pod.colour;
  const onEach = nodes.flatMap((node) => {
    const own = found.filter(({ pod }) => pod.node === node);
    return own.find(({ pod }) => pod.colour === colour) ?? own.slice(0, 1);
  });
  // A short line needs no ellipsis.
  const other = found
    .filter((line) => line.pod.colour !== colour && nodes.includes(line.pod.node) && !onEach.includes(line))
    .toSorted((a, b) => b.text.length - a.text.length)
    .at(-1);
  return other ? [...onEach, other] : onEach;
}

export function readFilebeat(source: Source): Picture | undefined {
  const [[line, ...others], runtime] = [storedLinesOf(source), runtimeOf(source)];
  return line && runtime ? readPicture(line, others.slice(0, NODES_MAX - 1), runtime) : undefined;
}

/** For a picture of the stored lines. */
export const readStored =
  (pictureOf: (lines: readonly PodLine[]) => Picture) =>
  (source: Source): Picture | undefined => {
    const lines = storedLinesOf(source);
    return lines.length > 0 ? pictureOf(lines) : undefined;
  };
