/** Types and a text helper for plain-language descriptions of packet rules. */
import type { TranslatableText } from '../../kit/i18n.ts';
import '../frame/texts.ts';

/** Text that stands as it is in every language, or a sentence. */
export type RuleText = string | TranslatableText;

/** A rule in the words of a person: what it asks, whom it is about, what it does. */
export interface RuleDescription {
  readonly asks: RuleText;
  /** Service, Pod or purpose that the rule's comment names; empty without one. */
  readonly about: string;
  /** An address of a Pod that the rule leads to; empty if it leads to none, or to one of several. */
  readonly endpoint: string;
  /** Undefined where it only leads on to the next chain. */
  readonly does: TranslatableText | undefined;
  /** What each draw leads to, where the rule leaves it to chance: up to `to`, from where the one before ends. Without an endpoint the next rule is asked. */
  readonly slices: readonly EndpointRange[];
}

export interface EndpointRange {
  readonly to: number;
  readonly endpoint: string;
}

export const ruleSentence = (code: string, params: TranslatableText['params'] = {}): TranslatableText => ({
  code: `xray.kernel.rule.${code}`,
  params,
});
