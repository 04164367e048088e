/** Buttons that restart a daemon in every runtime chain, and the effect on each container. */
import { CircleCheck, RotateCw, SquareX, Zap } from 'lucide-react';
import type { Fault } from '../../../protocol/fault.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { CallSnapshot } from './call-snapshot.ts';
import type { RuntimeChain } from './runtime-chains.ts';
import css from './runtimes.module.css';

interface DaemonRestartsProps {
  readonly roads: readonly RuntimeChain[];
  readonly picture: CallSnapshot;
}

const DAEMONS = ['dockerd', 'containerd', 'cri-o'] as const;

const hasDaemon = ({ stations }: RuntimeChain, program: string): boolean =>
  stations.some(({ part }) => part.startsWith(`${program}/`));

/** Restarts a daemon on every road that has it, and says of each container what became of it: read from the run, not from a rule. */
export function DaemonRestarts({ roads, picture }: DaemonRestartsProps) {
  const t = useText();
  const session = useSession();
  // A lesson offers its own restart.
  const isLesson = useSessionState((state) => state.place.kind === 'lesson');
  const { deed, columns } = picture;
  const restart = (program: string) => {
    const begin = roads
      .filter((road) => hasDaemon(road, program))
      .map(({ node }): Fault => ({ kind: 'restart', part: `${program}/${node}` }));
    void session.act({ kind: 'faults', begin, heal: [] });
  };
  const endPauses = () => {
    const { trace, playhead } = session;
    const pauses = columns.flatMap(({ container }) =>
      container === null
        ? []
        : trace.dynamicComponents
            .inPod(container.pod, playhead.us)
            .filter((part) => /\/pause(~\d+)?$/.test(part)),
    );
    const begin = pauses.map((part): Fault => ({ kind: 'crash', part }));
    if (begin.length > 0) void session.act({ kind: 'faults', begin, heal: [] });
  };
  if (isLesson && deed === null) return null;
  const hasContainers = columns.some(({ container }) => container !== null);
  return (
    <div className={css.deeds}>
      <div className={css.ask}>
        <Zap size={16} aria-hidden />
        <b>
          {deed === null
            ? t('xray.roads.whatIf')
            : t(`xray.roads.did.${deed.fault === 'restart' ? 'restart' : 'end'}`, {
                program: nameOf(deed.program),
              })}
        </b>
        <span className={css.buttons} hidden={isLesson}>
          {DAEMONS.filter((program) => roads.some((road) => hasDaemon(road, program))).map((program) => (
            <Button
              key={program}
              size="small"
              icon={RotateCw}
              disabled={!hasContainers}
              aria-label={t('xray.roads.restart', { program: nameOf(program) })}
              title={t('xray.roads.restart', { program: nameOf(program) })}
              onClick={() => restart(program)}
            >
              {nameOf(program)}
            </Button>
          ))}
          <Button
            icon={Zap}
            size="small"
            disabled={!hasContainers}
            title={t('xray.roads.killPause')}
            onClick={endPauses}
          >
            pause
          </Button>
        </span>
      </div>
      {deed !== null &&
        roads.map((road, i) => (
          <Verdict key={road.node} road={road} now={columns[i]} program={deed.program} />
        ))}
    </div>
  );
}

const nameOf = (program: string): string => (program === 'cri-o' ? 'CRI-O' : program);

interface VerdictProps {
  readonly road: RuntimeChain;
  readonly now: CallSnapshot['columns'][number] | undefined;
  readonly program: string;
}

function Verdict({ road, now, program }: VerdictProps) {
  const t = useText();
  const outcome = now?.outcome ?? null;
  if (outcome === null) return <span />;
  const isOn = program === 'pause' ? road.kind !== 'cri-o' : hasDaemon(road, program);
  const names = { program: nameOf(program), ip: now?.ip ?? '' };
  const lives = outcome === 'lives';
  const why = lives ? (isOn ? 'kept' : program === 'pause' ? 'noPause' : 'notHere') : outcome;
  return (
    <span className={css.verdict} data-lives={lives}>
      {lives ? <CircleCheck size={16} aria-hidden /> : <SquareX size={16} aria-hidden />}
      <b>{t(lives ? 'xray.roads.lives' : 'xray.roads.ends', names)}</b>
      <small>{t(`xray.roads.${why}`, names)}</small>
    </span>
  );
}
