/** The texts of the search and of the glossary terms that only it shows. */
import { registerTranslations } from '../kit/catalog.ts';
import englishTerms from '../kit/i18n/en/glossary-search.json';
import english from '../kit/i18n/en/search.json';
import chineseTerms from '../kit/i18n/zh-CN/glossary-search.json';
import chinese from '../kit/i18n/zh-CN/search.json';

registerTranslations({ en: { ...english, ...englishTerms }, 'zh-CN': { ...chinese, ...chineseTerms } });
