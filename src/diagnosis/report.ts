import type { Chain, Evidence, Link } from './chain.ts';
import type { GapNotice } from './gaps.ts';
import { inEnglish } from './texts.ts';

/** Messages can contain line breaks, and only a chain's last line may start at column 0 with "Root cause:". */
const oneLine = (text: string): string => text.replace(/\s*[\r\n]\s*/g, ' ').trim();

const evidenceLine = (evidence: Evidence): string =>
  'quote' in evidence ? `${evidence.label}: ${evidence.quote}` : inEnglish(evidence.text);

function linkLines({ claim, alike = [], evidence, command }: Link, i: number): readonly string[] {
  const others = alike.length === 0 ? '' : ` (and ${alike.length} more like it)`;
  const details = [...evidence.map(evidenceLine), `$ ${command}`];
  return [
    `  ${i + 1}. ${oneLine(inEnglish(claim))}${others}`,
    ...details.map((line) => `     ${oneLine(line)}`),
  ];
}

function fixLines({ fix }: Chain): readonly string[] {
  if (fix === undefined) return [];
  const commands = fix.actions.flatMap((action) => (action.kind === 'kubectl' ? [`$ ${action.line}`] : []));
  const details = [...(fix.note ? [inEnglish(fix.note)] : []), ...commands];
  return [
    `  Suggested fix: ${oneLine(inEnglish(fix.title))}`,
    ...details.map((line) => `     ${oneLine(line)}`),
  ];
}

/** Printed before the chains, because a gap may be the reason for a problem, or for the lack of one. */
export const formatGapNotices = (notices: readonly GapNotice[]): string =>
  notices.map(({ text }) => `Note: ${oneLine(inEnglish(text))}\n`).join('');

/** The chains as plain English text, for the command line. `cluster` is the name of one of several clusters. */
export function formatChains(chains: readonly Chain[], cluster = ''): string {
  const place = cluster === '' ? '' : `In cluster \`${cluster}\`: `;
  if (chains.length === 0) return 'No problems found.\n';
  const blocks = chains.map((chain, i) => [
    `Problem ${i + 1} of ${chains.length}`,
    ...chain.links.flatMap(linkLines),
    ...fixLines(chain),
    `Root cause: ${place}${oneLine(inEnglish(chain.rootCause.text))}`,
  ]);
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
