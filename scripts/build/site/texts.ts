import '../../../src/ui/architecture/texts.ts';
import { loadCatalog, registerTranslations } from '../../../src/ui/kit/catalog.ts';
import en from '../../../src/ui/kit/i18n/en/site.json';
import zhCN from '../../../src/ui/kit/i18n/zh-CN/site.json';
import '../../../src/ui/learn/exhibits/texts.ts';
import '../../../src/ui/learn/index/texts.ts';
import '../../../src/ui/learn/player/texts.ts';

registerTranslations({ en, 'zh-CN': zhCN });
await loadCatalog('zh-CN');
