/** Before the decision, a click on a node is a guess. Afterwards, the user is told why that node won or lost. */
import type { Decision } from '../../protocol/view-state.ts';
import type { Frame } from './frame.ts';
import { pluginTexts } from './layers/score-legend.tsx';
import { COLUMN_NODES_MAX } from './layout.ts';
import { rejectionOf } from './model/rejection.ts';
import { decidingPluginOf } from './model/scores.ts';
import css from './scene.module.css';
import { placedAt } from './what-if-controls.tsx';

interface GuessProps {
  readonly frame: Frame;
  /** The guessed node, or empty. */
  readonly guess: string;
}

const canGuess = ({ timeline }: Frame): boolean =>
  timeline.current?.motion.kind === 'submit' || timeline.current?.motion.kind === 'enqueue';

export function GuessTargets({
  frame,
  guess,
  onGuess,
}: GuessProps & { readonly onGuess: (node: string) => void }) {
  if (!canGuess(frame)) return null;
  return (
    <div className={css.controls}>
      {frame.nodes.map(({ name, box }) => (
        <button
          key={name}
          type="button"
          className={css.target}
          style={placedAt(box)}
          aria-label={frame.t('decision.guess.choose', { node: name })}
          aria-pressed={name === guess}
          onClick={() => onGuess(name)}
        >
          {name === guess && <span className={css.guessed}>{frame.t('scene.guess.mine')}</span>}
        </button>
      ))}
    </div>
  );
}

function feedbackOf({ t, subject }: Frame, decision: Decision, guess: string): string {
  const { nodes, chosen, tied } = decision;
  if (guess === chosen) return t('scene.guess.right', { guess });
  const guessed = nodes.find(({ name }) => name === guess);
  if (guessed === undefined) return t('scene.guess.out', { guess, reason: t('scene.notChecked') });
  const rejection = rejectionOf(t, guessed, subject.object);
  if (rejection !== undefined) return t('scene.guess.out', { guess, reason: rejection.title });
  if (tied.includes(guess)) return t('scene.guess.tie', { guess, node: chosen });
  const points = (nodes.find(({ name }) => name === chosen)?.total ?? 0) - guessed.total;
  const [reason] = pluginTexts(t, decidingPluginOf(decision, guess) ?? '');
  return t('scene.guess.less', { guess, node: chosen, points, reason });
}

/** The overview has room for the first column of nodes only. */
export function MoreNodes({ frame }: Pick<GuessProps, 'frame'>) {
  const count = frame.nodes.length - COLUMN_NODES_MAX;
  return canGuess(frame) && count > 0 && <p className={css.more}>{frame.t('scene.moreNodes', { count })}</p>;
}

export function GuessFeedback({ frame, guess }: GuessProps) {
  const { motion } = frame.timeline.current ?? {};
  const isDecided = motion?.kind === 'choose' || motion?.kind === 'unschedulable';
  return (
    <p className={css.feedback} role="status">
      {isDecided && guess !== '' && feedbackOf(frame, motion.decision, guess)}
    </p>
  );
}
