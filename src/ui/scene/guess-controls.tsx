/** Invisible buttons over the nodes that the frame has drawn, for guessing where a Pod will run. */
import type { Frame } from '../diagram/frame.ts';
import { useText } from '../kit/i18n.ts';
import { placeIn } from '../hands-on/controls/box-view.tsx';
import type { NodeView } from '../shapes/poses/pose.ts';
import { nodeId } from '../shapes/things/node.ts';
import css from './scene.module.css';

interface GuessProps {
  readonly frame: Frame;
  readonly nodes: readonly NodeView[];
  /** The guessed node, or empty. */
  readonly guess: string;
  readonly onGuess: (node: string) => void;
}

export function GuessControls({ frame, nodes, guess, onGuess }: GuessProps) {
  const t = useText();
  return (
    <div className={css.controls}>
      {nodes.map(({ name }) => (
        <button
          key={name}
          type="button"
          className={css.target}
          style={placeIn(frame, nodeId(name))}
          title={name}
          aria-label={t('decision.guess.choose', { node: name })}
          aria-pressed={name === guess}
          onClick={() => onGuess(name)}
        />
      ))}
    </div>
  );
}
