/** Plays lines in the untidy cluster of `random-verbs.ts`, which is set up once for each preset. */
import type { NoteEvent } from '../../src/protocol/trace.ts';
import { openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';
import { CASE_SEED, type Driver, perform } from '../../src/ui/scene/testing/cases.ts';
import { VERB_FILES, VERB_SETUP } from '../../src/ui/scene/testing/random-verbs.ts';

const SECOND_IN_US = 1_000_000;

interface Cluster extends Driver {
  readonly startUs: number;
}

function setUp(preset: string): Cluster {
  const harness = openStoryHarness(CASE_SEED, preset);
  const { trace } = harness;
  for (const line of VERB_SETUP) {
    harness.act({ kind: 'kubectl', session: 't1', line, files: VERB_FILES });
    harness.runTo(trace.frontierUs + 2 * SECOND_IN_US);
  }
  harness.runTo(trace.frontierUs + 20 * SECOND_IN_US);
  return {
    ...harness,
    startUs: trace.frontierUs,
    // On the page, `kubectl edit` has an editor.
    act: (action, atUs) =>
      harness.act(action.kind === 'kubectl' ? { ...action, hasEditor: true } : action, atUs),
  };
}

/** `read` is called after each line, while the trace still holds its story. */
export type LinePlayer = <Result>(
  preset: string,
  lines: readonly string[],
  read: (run: Driver, action: NoteEvent, line: string) => Result,
) => readonly Result[];

export function linePlayer(): LinePlayer {
  const clusters = new Map<string, Cluster>();
  return (preset, lines, read) => {
    const cluster = clusters.get(preset) ?? setUp(preset);
    clusters.set(preset, cluster);
    // An action in the past drops what the previous lines did.
    cluster.act({ kind: 'interrupt', session: 't1' }, cluster.startUs);
    cluster.runTo(cluster.startUs + 1000);
    return lines.map((line) => {
      const result = read(cluster, perform(cluster, line, VERB_FILES), line);
      // The terminal may still be waiting.
      cluster.act({ kind: 'interrupt', session: 't1' });
      cluster.runTo(cluster.trace.frontierUs + 1000);
      return result;
    });
  };
}
