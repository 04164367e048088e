import { Check } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import type { DecidedNode } from '../../narration/decision/checks.ts';
import { shownResourceOf } from '../../narration/decision/captions.ts';
import css from './decision-story.module.css';
import { setGuess, useGuess, useIsGuessing } from './guess.ts';
import { CapacityBar } from './capacity-bar.tsx';
import {
  checkOf,
  resourceFiguresOf,
  filterRejectionAt,
  rejectionLabel,
  type DecisionProgress,
  checkProgressOf,
} from './story-model.ts';

interface CellProps {
  readonly node: DecidedNode;
  readonly shown: DecisionProgress;
}

const SCORE_BOXES = [0, 1, 2, 3];

/** A node before the filters: one that is out loses the rest of its row to the reason. */
export function FilterCells({ node, shown, guessKey }: CellProps & { readonly guessKey: string }) {
  const t = useText();
  const { filters } = shown.cycle;
  const check = checkOf(shown);
  const isGuessing = useIsGuessing(shown);
  const refusal = filterRejectionAt(shown, node);
  const place = refusal === undefined ? -1 : filters.indexOf(refusal.plugin);
  // At the last filter the figures beside it say it best; before, and as long as it is looked at, the reason takes the row.
  const spans = refusal !== undefined && place < filters.length - 1 && check?.node !== node.name;
  const told = spans ? filters.slice(0, place) : filters;
  return (
    <>
      {isGuessing && <GuessCell node={node} guessKey={guessKey} />}
      {told.map((plugin) => (
        <FilterCell key={plugin} plugin={plugin} node={node} shown={shown} />
      ))}
      {spans ? (
        <td colSpan={filters.length - place + 2} className={css.reason}>
          <StatusShape status="failed" size={18} />{' '}
          {t('decision.cell.out.why', { reason: rejectionLabel(t, refusal) })}
        </td>
      ) : (
        <>
          <td className={css.capacity}>
            <CapacityBar node={node} shown={shown} />
          </td>
          <td className={css.later}>
            {refusal === undefined && SCORE_BOXES.map((box) => <i key={box} className={css.outline} />)}
          </td>
        </>
      )}
    </>
  );
}

function GuessCell({ node, guessKey }: { readonly node: DecidedNode; readonly guessKey: string }) {
  const t = useText();
  const guess = useGuess(guessKey);
  return (
    <td data-lit>
      <Button
        size="large"
        className={css.guessButton}
        aria-pressed={guess === node.name}
        onClick={() => setGuess(guessKey, node.name)}
      >
        {t('decision.guess.choose', { node: node.name })}
      </Button>
    </td>
  );
}

interface FilterCellProps extends CellProps {
  readonly plugin: string;
}

function FilterCell({ plugin, node, shown }: FilterCellProps) {
  const t = useText();
  const lit = checkOf(shown)?.plugin === plugin ? true : undefined;
  if (checkProgressOf(shown, 'filter', plugin, node.name) !== 'later')
    return <VerdictCell plugin={plugin} node={node} shown={shown} lit={lit === true} />;
  // A node that is out comes before no further filter.
  if (filterRejectionAt(shown, node) !== undefined)
    return (
      <td data-lit={lit}>
        <span className="unseen">{t('decision.cell.notAsked')}</span>
      </td>
    );
  return (
    <td data-lit={lit} data-stand="later">
      <i className={css.dot} role="img" aria-label={t('decision.cell.later')} />
      {lit && ` ${t('decision.cell.next')}`}
    </td>
  );
}

/** In words where it is looked at or where it is a refusal; else a tick. */
function VerdictCell({ plugin, node, shown, lit }: FilterCellProps & { readonly lit: boolean }) {
  const t = useText();
  const { decision } = shown.cycle;
  const refused = node.filters.find((one) => one.plugin === plugin && !one.fits);
  const resource = shownResourceOf(decision);
  const counts = plugin === 'NodeResourcesFit' && resource !== 'nothing';
  const figures = counts ? resourceFiguresOf(decision, node, resource) : null;
  const cell = {
    'data-lit': lit ? true : undefined,
    'data-stand': checkProgressOf(shown, 'filter', plugin, node.name),
    'data-fits': refused === undefined,
  };
  if (!lit && refused === undefined)
    return (
      <td {...cell}>
        <span className={css.verdict}>
          <Check size={20} role="img" aria-label={t('decision.cell.fits')} />
        </span>
      </td>
    );
  return (
    <td {...cell}>
      <span className={css.verdict}>
        <StatusShape status={refused ? 'failed' : 'ready'} size={20} />
        {refused ? rejectionLabel(t, refused) : t('decision.cell.fits')}
      </span>
      {figures && <small>{t.say(figures)}</small>}
    </td>
  );
}
