import './scene-texts.ts';
import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/cluster-scene.json';
import zhCN from '../kit/i18n/zh-CN/cluster-scene.json';

registerTranslations({ en, 'zh-CN': zhCN });
