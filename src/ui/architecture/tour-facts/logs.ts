/** Reads the pictures of the log pipeline. */
import { timeText } from '../../../kube/notation/time.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { batchPicture } from '../tour-pictures/logstash.ts';
import { keepTop } from '../../forms/parts/fold.ts';
import { observed } from '../../../protocol/evidence.ts';
import { arrowsOf } from './citations.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { linesOfPod, logJourneyOf } from '../../forms/parts/log-journey.ts';
import { clusterAt } from '../../replay/parts/places.ts';
import { frontPodAt } from '../model/recent-calls.ts';
import { readPicture } from '../tour-pictures/filebeat.ts';
import type { PodLine, TimedLine } from '../tour-pictures/log-lines.ts';
import type { Picture, TourPod } from '../tour-pictures/parts.ts';
import { appPodsOf, NODES_MAX, runtimeOf, type Source } from './source.ts';

/** The latest lines may still be on their way to Elasticsearch. */
const RECENT_LINES_MAX = 12;

const timedOf = ({ id, text, atUs }: LogEvent): TimedLine => ({
  evidence: observed(id),
  text,
  time: timeText(atUs, EPOCH_SECONDS).slice(11, 19),
});

/** A Pod's recent lines that Elasticsearch has stored, oldest first. */
function recentLinesOf({ trace, us }: Source, pod: TourPod): readonly PodLine[] {
  // The lines of scrapes would recall Prometheus.
  const own = linesOfPod(trace, pod.key, us).filter(({ text }) => !text.includes('/metrics'));
  return own.slice(-RECENT_LINES_MAX).flatMap((line, i, recent) => {
    const { read, received, indexed, searchableUs } = logJourneyOf(trace, line, us);
    const arrows = arrowsOf({ read: read && trace.answerOf(read.id), ship: received, index: indexed });
    const earlier = recent.slice(Math.max(0, i - 2), i).map(timedOf);
    return arrows && searchableUs !== undefined ? { pod, ...timedOf(line), earlier, arrows } : [];
  });
}

/** One stored line of the same app from each node, and one of another app. */
function storedLinesOf(source: Source): readonly PodLine[] {
  const { trace, us } = source;
  const found = appPodsOf(clusterAt(trace, us)).flatMap((pod) => recentLinesOf(source, pod).slice(-1));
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

/** Of Logstash's recent requests to Elasticsearch, the one with lines from the most nodes. Each Pod has one line. */
export function readBatch(source: Source): Picture | undefined {
  const all = appPodsOf(clusterAt(source.trace, source.us)).flatMap((pod) => recentLinesOf(source, pod));
  const nodesOf = (lines: readonly PodLine[]) => [...new Set(lines.map(({ pod }) => pod.node))];
  const [batch] = [...groupBy(all, ({ arrows }) => arrows.index.events[0]).values()]
    .map((lines) => [...new Map(lines.map((line) => [line.pod.key, line])).values()])
    .toSorted((a, b) => nodesOf(b).length - nodesOf(a).length || b.length - a.length);
  if (batch === undefined) return undefined;
  const nodes = nodesOf(batch).slice(0, NODES_MAX);
  const shown = batch.filter(({ pod }) => nodes.includes(pod.node));
  const isFirstOnNode = (line: PodLine) => shown.find(({ pod }) => pod.node === line.pod.node) === line;
  return batchPicture(keepTop(shown, NODES_MAX + 1, (line) => Number(isFirstOnNode(line))));
}

/** For a picture of the stored lines. */
export const readStored =
  (pictureOf: (lines: readonly PodLine[]) => Picture) =>
  (source: Source): Picture | undefined => {
    const lines = storedLinesOf(source);
    return lines.length > 0 ? pictureOf(lines) : undefined;
  };
