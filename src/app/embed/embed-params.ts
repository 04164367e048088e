/** Parses the parameters in an embedded page's URL fragment: lesson, step, depth and language. */
import type { Locale, TranslatableText } from '../../ui/kit/i18n.ts';
import type { Depth } from '../../ui/narration/depth.ts';
import { isStepNumber } from './embed-request.ts';

/** What an address asks an embedded page to show: `#lesson=first-pod&step=3&depth=2&lang=zh-CN`, each part as one likes. */
export interface EmbedParams {
  readonly lesson?: string;
  readonly step?: number;
  readonly depth?: Depth;
  readonly lang?: Locale;
}

interface Read {
  readonly place: EmbedParams;
  /** What of the address means nothing here; the rest holds. */
  readonly problems: readonly TranslatableText[];
}

const read: Readonly<Record<string, (value: string) => EmbedParams | undefined>> = {
  lesson: (value) => (/^[a-z0-9-]+$/.test(value) ? { lesson: value } : undefined),
  step: (value) => (isStepNumber(Number(value)) ? { step: Number(value) } : undefined),
  depth: (value) => (/^[123]$/.test(value) ? { depth: Number(value) as Depth } : undefined),
  lang: (value) => (value === 'en' || value === 'zh-CN' ? { lang: value } : undefined),
};

export function parseEmbedParams(hash: string): Read {
  const problems: TranslatableText[] = [];
  let place: EmbedParams = {};
  for (const [name, value] of new URLSearchParams(hash.replace(/^#/, ''))) {
    const part = Object.hasOwn(read, name) ? read[name]?.(value) : undefined;
    if (part === undefined)
      problems.push({ code: 'embed.bad.part', params: { part: `${name}=${value}`.slice(0, 60) } });
    place = { ...place, ...part };
  }
  return { place, problems };
}
