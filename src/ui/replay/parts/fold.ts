/** Chooses the lines of a long output that a picture has room for. */
import { blocksOf, isHeader, NOISE, type OutputLine } from './output.ts';

/** The lines of a manifest or a report that say most about its object, by their rank. */
const RANKS: readonly (readonly [RegExp, number])[] = [
  [/^(?:Name|NAME|kind):|^ {2}name:/, -1.5],
  [/^(?:Status|STATUS|Replicas|Selector|Taints|spec|status|data):|^ +Reason:|^ {2}phase:/, -0.8],
  [/^(?:items|Node|IP|Type|Port|TargetPort|NodePort|Unschedulable|REVISION|StrategyType):/, -0.6],
  [
    /^ {2,4}(?:replicas|readyReplicas|nodeName|clusterIP):|^ {2}type:|^[ -]+(?:[Ii]mage|State|Last State):/,
    -0.6,
  ],
  [/^ {2}(?:cpu|memory) .*%/, -0.6],
  [/^==>|^\s*[\]}],?$|<none>$|^\s*\{"apiVersion"/, NOISE],
  [
    /^\s*(?:creation ?Timestamp|generation|resource ?Version|uid|annotations|kubectl\.kubernetes\.io\S+):/i,
    NOISE,
  ],
];

/** The dash of a list item counts as half a level. */
const depthOf = ({ text }: OutputLine): number =>
  text.length - text.trimStart().length + Number(/^ *- /.test(text));

/** Undefined for a line that only its indentation ranks. */
function ownRankOf({ text, isError, rank, colour, isFaint, isKept }: OutputLine): number | undefined {
  if (isError) return -2;
  if (rank !== undefined) return rank;
  if (colour && !isFaint) return -1;
  // JSON has the same outline as YAML, one level deeper.
  const yaml = /^ +"/.test(text) ? text.slice(4).replaceAll('    ', '  ').replaceAll('"', '') : text;
  return isKept ? -0.5 : RANKS.find(([pattern]) => pattern.test(yaml))?.[1];
}

/** It says nothing without the lines below it. */
const isHeading = (line: OutputLine, next = line): boolean =>
  isHeader(line) || (/[:{[]$/.test(line.text) && depthOf(next) > depthOf(line));

/** A heading stays as long as any line below it, so that no line appears under the wrong one. */
function ranksOf(lines: readonly OutputLine[]): ReadonlyMap<OutputLine, number> {
  const ranks = new Map<OutputLine, number>();
  const headers = new Map(blocksOf(lines).flatMap((block) => block.map((line) => [line, block[0]] as const)));
  let open: readonly OutputLine[] = [];
  for (const [i, line] of lines.entries()) {
    const rank =
      ownRankOf(line) ?? (isHeading(line, lines[i + 1]) ? NOISE : Math.min(NOISE - 1, depthOf(line)));
    const header = headers.get(line) ?? line;
    open = [...open.filter((one) => depthOf(one) < depthOf(line)), line];
    for (const one of isHeader(header) ? [header, ...open] : open)
      ranks.set(one, Math.min(ranks.get(one) ?? rank, rank));
  }
  return ranks;
}

/** The lines that fit, in their order, with one more that counts the others. */
export function foldLines(lines: readonly OutputLine[], max: number): readonly OutputLine[] {
  if (lines.length <= max) return lines;
  const ranks = ranksOf(lines);
  const rankOf = (line: OutputLine) => ranks.get(line) ?? 0;
  const best = lines.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, max - 1);
  const last = best.findLastIndex(
    (line) => rankOf(line) < NOISE && !isHeading(line, lines[lines.indexOf(line) + 1]),
  );
  const kept = new Set(last < 0 ? best : best.slice(0, last + 1));
  return lines.filter((line) => kept.has(line));
}
