import { FlaskConical, Play, Square, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import type { Extension } from '../../../../../protocol/addons/extensions.ts';
import {
  type FaultFailure,
  type FaultTestResult,
  type Samples,
  SEEDS_PER_FAULT,
  TESTED_FAULTS,
  type TestedFault,
} from '../../../../../protocol/addons/fault-test.ts';
import { Button } from '../../../../kit/button.tsx';
import { registerTranslations } from '../../../../kit/catalog.ts';
import { useText } from '../../../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../../../kit/status-glyph.tsx';
import { usePermits, useSession, useSessionState } from '../../../../session/hooks.ts';
import { CodeText } from '../../../../widgets/diagnosis/code-text.tsx';
import en from '../../i18n/en/controller-faults.json';
import zhCN from '../../i18n/zh-CN/controller-faults.json';
import css from './fault-tests.module.css';
import { leaveReplay, ownBranchOf } from './leave-replay.ts';
import { type FaultTests as Tests, replayFailure, runTests, stopTests, testStoreOf } from './run-tests.ts';

declare module '../../../../kit/catalog.ts' {
  interface AddonTexts {
    'extensions/controller-faults': typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });

const TOTAL = SEEDS_PER_FAULT * TESTED_FAULTS.length;

const countOf = (results: readonly FaultTestResult[], outcome: FaultTestResult['outcome']): number =>
  results.filter((result) => result.outcome === outcome).length;

/** Also when the panel shrinks, as it does for a replay's captions. */
function reveal(element: HTMLElement | null): (() => void) | undefined {
  if (element === null) return undefined;
  const observer = new ResizeObserver(() => {
    for (const one of [element.closest('section'), element]) one?.scrollIntoView({ block: 'nearest' });
  });
  observer.observe(element.closest('[role="group"]') ?? element);
  return () => observer.disconnect();
}

/** A fault is survived only after all its seeds, and only if it fired. */
function statusOf(results: readonly FaultTestResult[]): GlyphStatus {
  if (countOf(results, 'failed') > 0) return 'failed';
  if (results.length < SEEDS_PER_FAULT) return 'pending';
  return countOf(results, 'passed') > 0 ? 'ready' : 'unknown';
}

/** Runs the controller under each fault with many seeds, on hidden branches. */
export function FaultTests({ extension }: { readonly extension: Extension }) {
  const t = useText();
  const session = useSession();
  const stored = useStore(testStoreOf(session));
  const tests =
    stored?.extension.name === extension.name && stored.extension.source === extension.source ? stored : null;
  const rows = TESTED_FAULTS.map((fault) => ({ fault, results: tests?.results[fault] ?? [] }));
  const done = rows.reduce((sum, { results }) => sum + results.length, 0);
  const statuses = rows.map(({ results }) => statusOf(results));
  const survived = statuses.filter((status) => status === 'ready').length;
  const fired = statuses.filter((status) => status !== 'unknown').length;
  const isReplay = useSessionState((state) => ownBranchOf(state) !== undefined);
  return (
    <section className={css.tests} aria-label={t('faultTest.title')}>
      <header>
        <h3 aria-live="polite">
          {done === TOTAL ? t('faultTest.survives', { survived, fired }) : t('faultTest.title')}
        </h3>
        {tests?.isRunning ? (
          <>
            <progress max={TOTAL} value={done} aria-label={t('faultTest.title')} />
            <span>
              {done === 0 ? t('faultTest.preparing') : t('faultTest.progress', { done, total: TOTAL })}
            </span>
            <Button size="small" icon={Square} onClick={() => stopTests(session)}>
              {t('faultTest.stop')}
            </Button>
          </>
        ) : (
          <>
            <span className={css.hint}>{!isReplay && t('faultTest.about', { seeds: SEEDS_PER_FAULT })}</span>
            {isReplay && (
              <Button size="small" look="fill" icon={Undo2} onClick={() => void leaveReplay(session)}>
                {t('faultTest.back')}
              </Button>
            )}
            <Button size="small" icon={FlaskConical} onClick={() => void runTests(session, extension)}>
              {t('faultTest.run')}
            </Button>
          </>
        )}
      </header>
      {tests?.samples && <SampleChoice extension={extension} samples={tests.samples} />}
      <Counts tests={tests} />
      {tests?.problem && (
        <p className={css.problem} role="alert" ref={reveal}>
          <CodeText text={{ ...tests.problem, code: `faultTest.problem.${tests.problem.code}` }} />
        </p>
      )}
      {tests !== null && tests.problem === undefined && rows.map((row) => <Row key={row.fault} {...row} />)}
    </section>
  );
}

/** A seed passes if it ends like the run without faults, so the user has to see how that run went. */
function Counts({ tests }: { readonly tests: Tests | null }) {
  const t = useText();
  if (tests?.counts === undefined) return null;
  // The explanation of a failure needs the room.
  if (countOf(Object.values(tests.results).flat(), 'failed') > 0) return null;
  const { kind, steps, hasLeftovers } = tests.counts;
  const counts = steps.map((step) => t.say({ ...step, code: `faultTest.step.${step.code}` })).join(' → ');
  return (
    <p className={hasLeftovers ? css.problem : css.counts}>
      {t('faultTest.counts', { kind, counts })} {hasLeftovers && <b>{t('faultTest.leftovers')}</b>}
    </p>
  );
}

function SampleChoice({ extension, samples }: { readonly extension: Extension; readonly samples: Samples }) {
  const t = useText();
  const session = useSession();
  return (
    <label className={css.sample}>
      {t('faultTest.sample', { kind: samples.kind })}
      <select
        value={samples.chosen}
        onChange={(event) => void runTests(session, extension, { choice: event.target.value })}
      >
        {[...new Set([...samples.keys, samples.chosen])].map((key) => (
          <option key={key}>{key}</option>
        ))}
      </select>
    </label>
  );
}

/** What the fault does, or why some seeds did not fire it. */
function About({ fault, results }: Parameters<typeof Row>[0]) {
  const t = useText();
  const skipped = results.filter((result) => result.outcome === 'skipped');
  const about = t(`faultTest.${fault}.about`);
  if (skipped.length === 0 || fault === 'restart') return <span className={css.about}>{about}</span>;
  return (
    <span className={css.reason} title={about}>
      {skipped[0]?.hasWrite
        ? t(`faultTest.${fault}.missed`, { count: skipped.length })
        : t('faultTest.noUpdate')}
    </span>
  );
}

function Row({
  fault,
  results,
}: {
  readonly fault: TestedFault;
  readonly results: readonly FaultTestResult[];
}) {
  const t = useText();
  const status = statusOf(results);
  const seed = results.findIndex(({ outcome }) => outcome === 'failed') + 1;
  const outcome = seed > 0 ? 'failed' : status === 'unknown' ? 'skipped' : 'passed';
  return (
    <div className={css.row} data-status={status}>
      <StatusShape status={status} />
      <b>{t(`faultTest.${fault}`)}</b>
      <About fault={fault} results={results} />
      <span className={css.seeds} aria-hidden>
        {Array.from({ length: SEEDS_PER_FAULT }, (_, i) => (
          <i key={i} data-outcome={results[i]?.outcome} />
        ))}
      </span>
      <span className={css.count}>{t(`faultTest.${outcome}`, { count: countOf(results, outcome) })}</span>
      {seed > 0 && <Failure fault={fault} seed={seed} failure={results[seed - 1] as FaultFailure} />}
    </div>
  );
}

interface FailureProps {
  readonly fault: TestedFault;
  readonly seed: number;
  readonly failure: FaultFailure;
}

function Failure({ fault, seed, failure }: FailureProps) {
  const t = useText();
  const session = useSession();
  // A lab's run may hold no injected faults.
  const canReplay = usePermits('faults');
  const { finding, faultLine, line, isGeneratedName } = failure;
  const branch = t('faultTest.branch', { fault: t(`faultTest.${fault}`), seed });
  return (
    <div className={css.failure} ref={reveal}>
      <p>
        <b>
          <CodeText
            text={{ code: `faultTest.finding.${finding.code}`, params: { ...finding.params, seed } }}
          />
        </b>
        {t(`faultTest.${fault}.hit`, { line: faultLine })}{' '}
        {line > 0 && (
          <CodeText
            text={{ code: isGeneratedName ? 'faultTest.generatedName' : 'faultTest.line', params: { line } }}
          />
        )}
      </p>
      {canReplay && (
        <Button
          size="small"
          look="fill"
          icon={Play}
          onClick={() => void replayFailure(session, fault, failure, branch)}
        >
          {t('faultTest.replay')}
        </Button>
      )}
    </div>
  );
}
