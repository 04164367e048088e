import { Check, X } from 'lucide-react';
import { Fragment } from 'react';
import type { TraversedChain, TraversedRule } from '../../../protocol/view-state.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import css from './kernel-xray.module.css';
import { chainPurposeOf, describeRule } from './describe-rule.ts';
import type { RuleText } from './rule-description.ts';

const SKIPPED_SHOWN = 2;

interface ChainCardProps {
  readonly chain: TraversedChain;
  /** Name of the Pod with an address, or the address itself. */
  readonly nameOf: (endpoint: string) => string;
  /** One of those that lead to the Pod: lines go from one to the next. */
  readonly isStep?: boolean;
  /** Shows only the last rule that matched, except in the chain that picks a Pod. */
  readonly isBrief?: boolean;
  /** Even in brief, shows the rules that were checked before the match. */
  readonly showsSkipped?: boolean;
}

/** A chain that a connection came through, with its question; what was read and passed over, what matched, what nobody read. */
export function ChainCard({
  chain,
  nameOf,
  isStep = false,
  isBrief = false,
  showsSkipped = false,
}: ChainCardProps) {
  const t = useText();
  const purpose = chainPurposeOf(chain.name);
  const isOneRule = isBrief && purpose !== 'pod';
  const match = chain.rules.findLastIndex(({ outcome }) => outcome === 'matched');
  const first = Math.max(0, match - (showsSkipped ? SKIPPED_SHOWN : 0));
  const rules = isOneRule ? chain.rules.slice(first, match + 1) : chain.rules;
  const last = rules.at(-1);
  const behind = last === undefined ? 0 : chain.size - last.place;
  return (
    <section
      className={css.chain}
      aria-label={chain.name}
      data-linked={isStep || undefined}
      data-skipped={showsSkipped}
    >
      <header>
        <h4>{chain.name}</h4>
        {purpose !== undefined && <span>{t(`xray.kernel.asks.${purpose}`)}</span>}
      </header>
      <ol>
        {rules.map((rule, i) => (
          <Fragment key={rule.place}>
            {(!isOneRule || showsSkipped) && (
              <Rest count={rule.place - 1 - (rules[i - 1]?.place ?? 0)} outcome={rule.outcome} />
            )}
            <RuleRow rule={rule} nameOf={nameOf} isLast={purpose === 'pod' && rule.place === chain.size} />
          </Fragment>
        ))}
        {last !== undefined && !isOneRule && <Rest count={behind} outcome={last.outcome} isBehind />}
      </ol>
    </section>
  );
}

interface RestProps {
  readonly count: number;
  readonly outcome: TraversedRule['outcome'];
  readonly isBehind?: boolean;
}

/** Rules that are left out of a long chain: all that is to be said of them is how many they are, and whether they were read. */
function Rest({ count, outcome, isBehind = false }: RestProps) {
  const t = useText();
  if (count <= 0) return null;
  const isRead = outcome === 'passed-over' || (outcome === 'matched' && !isBehind);
  return (
    <li className={css.rest}>
      {t(isRead ? 'xray.kernel.moreRead' : 'xray.kernel.moreUnread', { n: count })}
    </li>
  );
}

const wordingText = (t: Translate, wording: RuleText): string =>
  typeof wording === 'string' ? wording : t.say(wording);

const GLYPHS = { matched: Check, 'passed-over': X, 'not-read': null } as const;

interface RuleRowProps {
  readonly rule: TraversedRule;
  readonly nameOf: ChainCardProps['nameOf'];
  /** It takes what those before it have left. */
  readonly isLast: boolean;
}

function RuleRow({ rule, nameOf, isLast }: RuleRowProps) {
  const t = useText();
  const words = describeRule(rule.text);
  const Glyph = GLYPHS[rule.outcome];
  const isRest = isLast && typeof words.asks !== 'string' && words.asks.code === 'xray.kernel.rule.every';
  const about = words.endpoint === '' ? words.about : nameOf(words.endpoint);
  return (
    <li className={css.rule} data-outcome={rule.outcome} title={rule.text}>
      <span className={css.glyph}>
        {Glyph !== null && <Glyph size={14} strokeWidth={2.25} aria-hidden />}
        <span className="unseen">{t(`xray.kernel.outcome.${rule.outcome}`)}</span>
      </span>
      <span className={css.asks}>
        <bdi>{isRest ? t('xray.kernel.rule.rest') : wordingText(t, words.asks)}</bdi>
        {about !== '' && <small>{about}</small>}
      </span>
      <span className={css.does}>
        {rule.count !== null && <b>{t('xray.kernel.count', { n: rule.count })}</b>}
        {words.does !== undefined && <small>{t.say(words.does)}</small>}
      </span>
    </li>
  );
}
