import { markedCode, registerTranslations, type Translations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/scene.json';
import zhCN from '../kit/i18n/zh-CN/scene.json';

/** Captions show the Pod's name as code, in the colour that it has in the scene. */
const withMarks = (texts: Translations['en']): Translations['en'] => ({
  ...texts,
  ...Object.fromEntries(
    Object.entries(texts).map(([code, text]) => [markedCode(code), text.replaceAll('{pod}', '`{pod}`')]),
  ),
});

registerTranslations({ en: withMarks(en), 'zh-CN': withMarks(zhCN) });
