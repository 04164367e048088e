/** Looks up every message of our kube-apiserver in the Go source of Kubernetes. Run: `npm run messages -- DIRECTORY`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import { compareMessages, type Finding } from './messages/compare.ts';
import { EXCEPTIONS } from './messages/exceptions.ts';
import { type Message, showText } from './messages/message.ts';
import { readOurs } from './messages/ours.ts';
import { MAIN_PACKAGE, readUpstream } from './messages/upstream.ts';

const COMMAND = {
  name: 'npm run messages --',
  operands: 'DIRECTORY',
  description:
    "Compare kube-apiserver's messages with a checkout of Kubernetes that includes its vendor folder.",
  flags: [{ name: 'all', description: 'Also list the messages that are found or explained.' }],
} as const;

const lineOf = ({ path, line, text }: Message): string => `${path}:${line} ${JSON.stringify(showText(text))}`;

function describe({ message, verdict, source }: Finding): string {
  const label = verdict === 'unexplained' ? 'most similar' : 'upstream';
  return `${verdict}: ${lineOf(message)}${source === undefined ? '' : `\n  ${label}: ${lineOf(source)}`}`;
}

const { values, positionals } = parseCommandLine(COMMAND);
const [checkout] = positionals;
if (checkout === undefined || !existsSync(join(checkout, MAIN_PACKAGE)))
  exitWithUsage(COMMAND, `DIRECTORY must be a checkout of Kubernetes, with ${MAIN_PACKAGE} in it.`);

const ours = readOurs(join(import.meta.dirname, '../..'));
const { findings, stale } = compareMessages(ours, readUpstream(checkout), EXCEPTIONS);
const counts = new Map<Finding['verdict'], number>();
for (const finding of findings) {
  counts.set(finding.verdict, (counts.get(finding.verdict) ?? 0) + 1);
  if (values.all || finding.verdict === 'unexplained') console.log(describe(finding));
}
for (const entry of stale) console.log(`stale exception: ${entry}`);
console.log(`${findings.length} strings checked`);
for (const [verdict, count] of [...counts].sort(([, a], [, b]) => b - a))
  console.log(`${String(count).padStart(6)} ${verdict}`);
if (counts.has('unexplained') || stale.length > 0) process.exitCode = 1;
