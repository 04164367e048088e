import { Check, Crosshair } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { type DecidedNode, passesFilters, scoresOf } from '../../narration/decision/checks.ts';
import css from './decision-story.module.css';
import { checkOf, rejectionLabel, type DecisionProgress, checkProgressOf } from './story-model.ts';

interface CellProps {
  readonly node: DecidedNode;
  readonly shown: DecisionProgress;
}

/** A node's points: as the plugin gave them, brought to 0 to 100, weighed, added. */
export function ScoreCells({ node, shown }: CellProps) {
  const t = useText();
  const scores = scoresOf(shown.cycle.decision);
  const refusal = node.filters.find((verdict) => !verdict.fits);
  if (refusal)
    return (
      <td colSpan={scores.length + 2} className={css.reason}>
        <StatusShape status="failed" size={18} />{' '}
        {t('decision.cell.out.why', { reason: rejectionLabel(t, refusal) })}
      </td>
    );
  return (
    <>
      <td data-fits="true">
        <span className={css.verdict}>
          <Check size={18} aria-hidden /> {t('decision.filters.passed')}
        </span>
      </td>
      {node.scores.map((score) => (
        <ScoreCell key={score.plugin} score={score} node={node} shown={shown} />
      ))}
      <TotalCell node={node} shown={shown} />
    </>
  );
}

function ScoreCell({ score, node, shown }: CellProps & { readonly score: DecidedNode['scores'][number] }) {
  const t = useText();
  const { plugin, raw, normalized, weight } = score;
  const given = checkProgressOf(shown, 'score', plugin, node.name);
  const lit = checkOf(shown)?.plugin === plugin;
  if (given === 'later')
    return (
      <td data-lit={lit ? true : undefined} data-stand="later">
        <i className={css.outline} role="img" aria-label={t('decision.cell.later')} />
      </td>
    );
  // One that is not normalised by a step of its own is what it was.
  const scaled = raw !== normalized && checkProgressOf(shown, 'normalize', plugin) !== 'later';
  const weighed = weight !== 1 && checkProgressOf(shown, 'weigh') !== 'later';
  const points = scaled || raw === normalized ? normalized : raw;
  return (
    <td data-lit={lit ? true : undefined} data-stand={given} className={css.points}>
      <b>{weighed ? points * weight : points}</b>
      {weighed ? (
        <small>
          {points} × {weight}
        </small>
      ) : (
        scaled && (
          <small>
            {raw} → {normalized}
          </small>
        )
      )}
    </td>
  );
}

function TotalCell({ node, shown }: CellProps) {
  const t = useText();
  const { decision } = shown.cycle;
  const summed = decision.tied.length > 0 && passesFilters(node) && scoresOf(decision).length > 0;
  const won = decision.chosen === node.name && checkProgressOf(shown, 'winner', '', node.name) !== 'later';
  const known = checkProgressOf(shown, 'sum') !== 'later';
  if (!known && !won)
    return (
      <td data-stand="later">
        <i className={css.outline} role="img" aria-label={t('decision.cell.later')} />
      </td>
    );
  const leads = decision.tied.includes(node.name);
  return (
    <td className={css.points} data-stand="done" data-won={won} data-leads={leads}>
      {summed && <b>{node.total}</b>}
      {won ? (
        <strong>
          <Crosshair size={18} aria-hidden /> {t('decision.chosen')}
        </strong>
      ) : (
        leads && decision.tied.length > 1 && <small>{t('decision.tie')}</small>
      )}
    </td>
  );
}
