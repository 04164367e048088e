import embed from '../i18n/en/embed.json';
import embedInChinese from '../i18n/zh-CN/embed.json';
import { english, type Locale } from '../catalog.ts';
import dashboard from '../i18n/en/dashboard.json';
import monitors from '../i18n/en/monitors.json';
import monitorsInChinese from '../i18n/zh-CN/monitors.json';
import outage from '../i18n/en/outage.json';
import outageInChinese from '../i18n/zh-CN/outage.json';
import presenter from '../i18n/en/presenter.json';
import dashboardInChinese from '../i18n/zh-CN/dashboard.json';
import presenterInChinese from '../i18n/zh-CN/presenter.json';
import maker from '../i18n/en/maker.json';
import makerInChinese from '../i18n/zh-CN/maker.json';
import state from '../i18n/en/state.json';
import stateInChinese from '../i18n/zh-CN/state.json';
import takeHome from '../i18n/en/take-home.json';
import takeHomeInChinese from '../i18n/zh-CN/take-home.json';
import lessonsIndex from '../i18n/en/lessons-index.json';
import lessonsIndexInChinese from '../i18n/zh-CN/lessons-index.json';
import lessonAids from '../i18n/en/lesson-aids.json';
import lessonAidsInChinese from '../i18n/zh-CN/lesson-aids.json';
import keys from '../i18n/en/keys.json';
import keysInChinese from '../i18n/zh-CN/keys.json';
import command from '../i18n/en/command.json';
import commandInChinese from '../i18n/zh-CN/command.json';
import { chinese } from '../catalog-zh-cn.ts';

/** Every area of the catalogs in both languages. */
export const areas: Readonly<Record<string, Readonly<Record<Locale, Readonly<Record<string, string>>>>>> = {
  command: { en: command, 'zh-CN': commandInChinese },
  embed: { en: embed, 'zh-CN': embedInChinese },
  ...Object.fromEntries(
    Object.entries(english).map(([area, en]) => [area, { en, 'zh-CN': chinese[area] ?? {} }]),
  ),
  // What comes with its panel.
  dashboard: { en: dashboard, 'zh-CN': dashboardInChinese },
  state: { en: state, 'zh-CN': stateInChinese },
  maker: { en: maker, 'zh-CN': makerInChinese },
  'take-home': { en: takeHome, 'zh-CN': takeHomeInChinese },
  'lessons-index': { en: lessonsIndex, 'zh-CN': lessonsIndexInChinese },
  'lesson-aids': { en: lessonAids, 'zh-CN': lessonAidsInChinese },
  keys: { en: keys, 'zh-CN': keysInChinese },
  monitors: { en: monitors, 'zh-CN': monitorsInChinese },
  outage: { en: outage, 'zh-CN': outageInChinese },
  presenter: { en: presenter, 'zh-CN': presenterInChinese },
};
