/** Registers the texts of the etcd X-ray, which keeps them out of the first load. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/xray-etcd.json';
import zhCN from '../../kit/i18n/zh-CN/xray-etcd.json';

registerTranslations({ en, 'zh-CN': zhCN });
