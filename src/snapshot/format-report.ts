/** A report as English text for a terminal. */
import { sanitizeTerminalText } from '../base/encoding/terminal-text.ts';
import { formatCount } from '../base/limits.ts';
import type { NodeGroup, PodReport, SnapshotReport } from './report.ts';
import { inEnglish, text } from './texts.ts';

const NAMES_MAX = 5;

const counted = (count: number, noun: string): string =>
  `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

const listed = (names: readonly string[]): string =>
  names.slice(0, NAMES_MAX).join(', ') +
  (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '');

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

const WITHOUT_MESSAGE = {
  gated: 'A scheduling gate holds it back, so the scheduler does not consider it.',
  fits: 'It fits on a node, but has not been bound yet.',
  unknown: 'The snapshot does not show why it is Pending.',
} as const;

const groupLines = ({ count, nodes, obstacles }: NodeGroup): readonly string[] => [
  `${counted(count, 'node')}: ${listed(nodes)}`,
  ...indented(obstacles.length === 0 ? ['no obstacle found'] : obstacles.map(({ detail }) => detail)),
];

function remedyLines({ remedies, result, namespace, name }: PodReport): readonly string[] {
  if (result === 'preempts') return ['Preempting lower-priority Pods would make room for it.'];
  if (result !== 'unschedulable' && result !== 'gated') return [];
  if (!remedies) return [`Remedies were skipped to save time. To get them, add --pod ${namespace}/${name}.`];
  if (remedies.length === 0) return result === 'gated' ? [] : ['None of the tested changes makes it fit.'];
  return [
    'Remedies, tested on a copy of the snapshot:',
    ...remedies.flatMap(({ title, sideEffect, nodes, command }, i) => [
      `  ${i + 1}. ${title}. ${sideEffect}. It would fit on ${listed(nodes)}.`,
      ...(command ? [`     $ ${command}`] : []),
    ]),
  ];
}

function podLines(pod: PodReport): readonly string[] {
  const { result, message, comparison, recordedMessage, sameAs, notes, groups = [], nearestMiss } = pod;
  const details = [
    ...notes.map((note) => `Note: ${note}`),
    ...groups.flatMap(groupLines),
    ...(nearestMiss ? [`Nearest miss: ${nearestMiss}`] : []),
    ...remedyLines(pod),
  ];
  return [
    `Pod ${pod.namespace}/${pod.name}`,
    ...indented([
      message ?? WITHOUT_MESSAGE[result as keyof typeof WITHOUT_MESSAGE],
      ...(comparison === 'none' ? [] : [`${inEnglish(text(`snapshot.comparison.${comparison}`))}.`]),
      ...(recordedMessage && comparison !== 'same' ? [`Recorded: ${recordedMessage}`] : []),
      ...(sameAs
        ? pod.remedies === null
          ? [`Same nodes as ${sameAs}.`, ...remedyLines(pod)]
          : [`Same nodes and remedies as ${sameAs}.`]
        : details),
    ]),
  ];
}

export function formatReport({ nodeCount, podCount, notes, pending, otherProblems }: SnapshotReport): string {
  const blocks = [
    [
      `Snapshot of ${counted(nodeCount, 'node')} and ${counted(podCount, 'Pod')}. ${pending.length === 0 ? 'No Pod is waiting for a node' : `${counted(pending.length, 'unscheduled Pod')} below`}.`,
      ...notes.map((note) => `Note: ${note}`),
    ],
    ...pending.map(podLines),
    ...otherProblems.map(({ symptom, evidence, cause, command }) => [
      `Other problem: ${symptom}`,
      ...indented([...evidence, ...(cause ? [`Cause: ${cause}`] : []), ...(command ? [`$ ${command}`] : [])]),
    ]),
  ];
  // The cluster's text must not control the terminal, or pass for a line of ours.
  const safe = (line: string) => sanitizeTerminalText(line.replaceAll('\n', ' '));
  return `${blocks.map((lines) => lines.map(safe).join('\n')).join('\n\n')}\n`;
}
