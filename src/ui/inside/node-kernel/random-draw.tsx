/** Shows the random number drawn for each rule that matches by probability. */
import { Dices } from 'lucide-react';
import type { TraversedChain } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import css from './kernel-xray.module.css';
import { describeRule } from './describe-rule.ts';
import type { EndpointRange } from './rule-description.ts';

interface LotProps {
  /** The chain that chooses a Pod. */
  readonly chain: TraversedChain;
  readonly nameOf: (endpoint: string) => string;
}

/** What was drawn, on a line from 0 to 1 for each rule that left it to chance: the kernel draws again at every one. */
export function RandomDraws({ chain, nameOf }: LotProps) {
  const t = useText();
  const draws = chain.rules.flatMap(({ place, text, drawn }) =>
    drawn === undefined ? [] : [{ place, drawn, slices: describeRule(text).slices }],
  );
  if (draws.length === 0) return null;
  const hit = chain.rules.findLast(({ outcome }) => outcome === 'matched');
  const rest = hit !== undefined && hit.drawn === undefined ? nameOf(describeRule(hit.text).endpoint) : '';
  const isOneRule = draws.every(({ slices }) => slices.every(({ endpoint }) => endpoint !== ''));
  return (
    <section className={css.lot} aria-label={t('xray.kernel.lot')}>
      <header>
        <Dices size={16} strokeWidth={1.75} aria-hidden />
        <h4>{t('xray.kernel.lot')}</h4>
        <span>{t('xray.kernel.lot.hint')}</span>
      </header>
      {draws.map(({ place, drawn, slices }) => (
        <Draw key={place} drawn={drawn} slices={slices} nameOf={nameOf} />
      ))}
      <p>
        {isOneRule
          ? t('xray.kernel.lot.once')
          : rest === ''
            ? t('xray.kernel.lot.again')
            : t('xray.kernel.lot.rest', { name: rest })}
      </p>
    </section>
  );
}

/** Marks nearer to each other than this share of the line would overlap. */
const MARK_ROOM = 0.12;
/** Fits half of the line, and still fits a whole `IP:port`. */
const NAME_LETTERS_MAX = 18;

interface DrawProps {
  readonly drawn: number;
  readonly slices: readonly EndpointRange[];
  readonly nameOf: (endpoint: string) => string;
}

function Draw({ drawn, slices, nameOf }: DrawProps) {
  const t = useText();
  const hit = slices.findIndex(({ to }) => drawn < to);
  return (
    <div className={css.draw}>
      <div className={css.drawn} style={{ left: `${drawn * 100}%` }} data-left={drawn > 0.8}>
        <b>{drawn.toFixed(3)}</b>
      </div>
      <div className={css.line}>
        {slices.map(({ to, endpoint }, i) => {
          const name = endpoint === '' ? t('xray.kernel.lot.on') : nameOf(endpoint);
          return (
            <span
              key={to}
              style={{ flexGrow: to - (slices[i - 1]?.to ?? 0) }}
              title={name}
              data-hit={i === hit}
            >
              <bdi>{shortName(name, NAME_LETTERS_MAX)}</bdi>
            </span>
          );
        })}
      </div>
      <div className={css.scale} aria-hidden>
        <span style={{ left: 0 }}>0</span>
        {slices.slice(0, -1).map(({ to }, i) =>
          to - (slices[i - 1]?.to ?? 0) < MARK_ROOM ? null : (
            <span key={to} style={{ left: `${to * 100}%` }}>
              {to.toFixed(3)}
            </span>
          ),
        )}
        <span style={{ left: '100%' }}>1</span>
      </div>
    </div>
  );
}
