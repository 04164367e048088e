/** Registers the texts of the kubelet X-ray, which keeps them out of the first load. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/xray-kubelet.json';
import zhCN from '../../kit/i18n/zh-CN/xray-kubelet.json';

registerTranslations({ en, 'zh-CN': zhCN });
