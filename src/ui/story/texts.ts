import { type Caption, citedCaption, type Variables } from '../../protocol/cited-text.ts';
import { type Locale, markedCode, registerText, type Translations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/stage.json';
import zhCN from '../kit/i18n/zh-CN/stage.json';
import '../cluster-model/texts.ts';
import '../cluster-model/scene-texts.ts';

/** `{objects}` stands for one named object or a count. Backticks mark code, and are dropped where text is plain. */
function register(locale: Locale, texts: Translations['en']): void {
  const objects = texts['stage.objects'] ?? '';
  for (const [code, template] of Object.entries(texts)) {
    const text = template.replace('{objects}', objects);
    registerText(locale, code, text.replaceAll('`', ''));
    registerText(locale, markedCode(code), text);
  }
}

export function registerCaptions(english: Translations['en'], chinese: Translations['en']): void {
  register('en', english);
  register('zh-CN', chinese);
}

registerCaptions(en, zhCN);

type Named<Suffix extends string, Code = keyof typeof en> = Code extends `stage.${infer Name}.${Suffix}`
  ? Name
  : never;

export type What = Named<'what'>;
export type Why = Named<'why'>;
export type ChapterName = Named<'chapter'>;

export const caption = (what: What, why: Why, variables: Variables = {}): Caption =>
  citedCaption(`stage.${what}.what`, `stage.${why}.why`, variables);
