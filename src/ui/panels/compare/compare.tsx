import type { CompareSide } from './side.ts';
import { ScanEye, X, Zap } from 'lucide-react';
import { type ReactNode, Suspense, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { BranchInfo } from '../../../protocol/update.ts';
import { ComparedCluster } from '../../scene/cluster-picture.tsx';
import { Button, IconButton } from '../../kit/button.tsx';
import { Chip } from '../../kit/chip.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { SessionProvider, useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { openReadOnlyView } from '../../session/read-only-view.ts';
import { describeFault } from '../../narration/fault-labels.ts';
import { LostRequests, useHasRequests } from '../../widgets/lost-requests/lost-requests.tsx';
import { useBranchOrigin } from '../transport/branch-menu.tsx';
import { BranchFaultImpact } from './branch-fault-impact.tsx';
import css from './compare.module.css';
import { type MapDifference, mapDifferencesAt } from './differences.ts';
import { PodsSideBySide } from './pods-side-by-side.tsx';
import { usePartNames } from '../../session/use-part-names.ts';

type View = 'requests' | 'map';

/**
 * Two futures in step. Where people outside send requests and a Pod ends, first of all what became of the requests; else, and when it is asked for, the same map twice at
 * one virtual instant, what differs ringed and counted, and both lists of Pods under it.
 */
export function CompareView() {
  const t = useText();
  const session = useSession();
  const sides = useSides();
  useSyncExternalStore(
    (listen) => session.beside.subscribe(listen),
    () => session.beside.version,
  );
  const us = useSessionState((state) => state.playheadUs);
  const [a, b] = sides ?? [];
  const ready = a !== undefined && b !== undefined && session.beside.frontierUs >= us;
  const lostSides = ready ? ([lostSide(a), lostSide(b)] as const) : null;
  const hasRequests = useHasRequests(lostSides);
  const [chosen, setChosen] = useState<View | null>(null);
  if (!ready || lostSides === null) return <p className={css.wait}>{t('compare.loading')}</p>;
  const choice = hasRequests && (
    <Choice view={chosen ?? 'requests'} isMoved={chosen !== null} onChange={setChosen} />
  );
  return (
    <section className={css.whole} aria-label={t('compare.label')} data-t={us}>
      {hasRequests && chosen !== 'map' ? (
        <LostRequests
          us={us}
          sides={lostSides}
          head={(letter, end) => (
            <Head side={letter === 'A' ? a : b} between={end}>
              {letter === 'A' && choice}
            </Head>
          )}
        />
      ) : (
        <Maps a={a} b={b} us={us} choice={choice} />
      )}
    </section>
  );
}

const lostSide = ({ letter, branch, view }: CompareSide) => ({ letter, branch, trace: view.trace });

interface ChoiceProps {
  readonly view: View;
  /** The reader has just changed it: the buttons stand in another picture now, and keep the keyboard. */
  readonly isMoved: boolean;
  readonly onChange: (view: View) => void;
}

function Choice({ view, isMoved, onChange }: ChoiceProps) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isMoved) box.current?.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
  }, [isMoved]);
  return (
    <div ref={box}>
      <SegmentedControl
        small
        label={t('compare.view')}
        value={view}
        options={[
          { id: 'requests', label: t('compare.view.requests') },
          { id: 'map', label: t('compare.view.map') },
        ]}
        onChange={onChange}
      />
    </div>
  );
}

interface MapsProps {
  readonly a: CompareSide;
  readonly b: CompareSide;
  readonly us: number;
  readonly choice: ReactNode;
}

function Maps({ a, b, us, choice }: MapsProps) {
  const roster = useSessionState((state) => state.roster);
  const differences = mapDifferencesAt(a.view.trace, b.view.trace, us, roster);
  const { cardOf } = useMemo(() => topologyOf(roster, []), [roster]);
  // A part's id would mark one replica, although any of them may differ.
  const keys = differences
    .map(({ key }) => (key.startsWith('nodes/') ? key : (cardOf(key) ?? key)))
    .join(' ');
  useEffect(() => {
    b.view.highlight(keys === '' ? [] : keys.split(' '));
  }, [b, keys]);
  return (
    <>
      <div className={css.halves}>
        <Half side={a}>{choice}</Half>
        <Half side={b}>
          <Count differences={differences} />
        </Half>
      </div>
      <div className={css.below}>
        <BranchFaultImpact sides={[b, a]} us={us} />
        <PodsSideBySide a={a} b={b} us={us} />
      </div>
    </>
  );
}

/** The older branch is A, the other B. Each is drawn from a view of its own, so that both are alike and neither can be changed here. */
function useSides(): readonly [CompareSide, CompareSide] | null {
  const session = useSession();
  const branches = useSessionState((state) => state.branches);
  const current = useSessionState((state) => state.branch);
  const other = useSessionState((state) => state.compare);
  const [views] = useState(() => ({
    own: openReadOnlyView(session, session.trace),
    beside: openReadOnlyView(session, session.beside),
  }));
  useEffect(
    () => () => {
      views.own.close();
      views.beside.close();
    },
    [views],
  );
  const shown = branches.filter((branch) => branch.id === current || branch.id === other);
  const [first, second] = shown;
  if (first === undefined || second === undefined) return null;
  const viewOf = (branch: BranchInfo) => (branch.id === current ? views.own.view : views.beside.view);
  return [
    { letter: 'A', branch: first, view: viewOf(first) },
    { letter: 'B', branch: second, view: viewOf(second) },
  ];
}

function Half({ side, children }: { readonly side: CompareSide; readonly children: ReactNode }) {
  const t = useText();
  const { letter, branch, view } = side;
  const us = useSessionState((state) => state.playheadUs);
  return (
    <section className={css.half} aria-label={t('compare.side', { letter, name: branch.name })} data-t={us}>
      <Head side={side}>
        {children}
        <OpenAlone branch={branch} />
      </Head>
      <div
        className={css.map}
        role="group"
        aria-label={t('compare.canvas', { letter, name: branch.name })}
        onDoubleClickCapture={(event) => event.stopPropagation()}
      >
        <SessionProvider session={view}>
          <Suspense fallback={<span hidden aria-busy />}>
            <ComparedCluster />
          </Suspense>
        </SessionProvider>
      </div>
    </section>
  );
}

interface HeadProps {
  readonly side: CompareSide;
  /** What the view says of the branch, then what can be done. */
  readonly between?: ReactNode;
  readonly children?: ReactNode;
}

/** Which branch a half shows, where it came from, what is broken on it; the way out stands at the end of the second. */
function Head({ side, between, children }: HeadProps) {
  const t = useText();
  const session = useSession();
  const { letter, branch, view } = side;
  const current = useSessionState((state) => state.branch === branch.id);
  const origin = useBranchOrigin()(branch);
  return (
    <header className={css.head}>
      <span className={css.letter} aria-hidden>
        {letter}
      </span>
      <h2 className="type-title" title={branch.name}>
        {branch.name}
      </h2>
      <span className={css.origin}>
        {origin}
        {current && ` · ${t('compare.current')}`}
      </span>
      <span className={css.faults}>
        <SessionProvider session={view}>
          <FaultChips />
        </SessionProvider>
      </span>
      <span className={css.end}>
        {between}
        {children}
        {letter === 'B' && (
          <IconButton
            icon={X}
            label={t('compare.close')}
            keyName="Esc"
            onClick={() => session.compare(null)}
          />
        )}
      </span>
    </header>
  );
}

function OpenAlone({ branch }: { readonly branch: BranchInfo }) {
  const t = useText();
  const session = useSession();
  const openAlone = () => {
    session.compare(null);
    if (session.state.branch !== branch.id) session.switchBranch(branch.id);
  };
  return (
    <Button size="small" onClick={openAlone}>
      {t('compare.alone')}
    </Button>
  );
}

/** What is broken on a branch, in words. */
function FaultChips() {
  const t = useText();
  const names = usePartNames();
  const faults = useFaults();
  return faults.map(({ id, fault }) => {
    const words = t.say(describeFault(fault, names.nameOf));
    return (
      <Chip key={id} icon={Zap} title={words}>
        <span className={css.fault}>{words}</span>
      </Chip>
    );
  });
}

function Count({ differences }: { readonly differences: readonly MapDifference[] }) {
  const t = useText();
  const names = usePartNames();
  if (differences.length === 0) return <span className={css.same}>{t('compare.same')}</span>;
  const places = differences.map(({ key, part, machine }) =>
    key.startsWith('nodes/') ? machine : names.kindOf(part),
  );
  const said = t('compare.differ.list', { places: places.join(', ') });
  return (
    <span className={css.count} role="status" title={said}>
      <ScanEye size={14} strokeWidth={1.75} aria-hidden />
      {t('compare.differ', { n: differences.length })}
      <span className="unseen">{said}</span>
    </span>
  );
}
