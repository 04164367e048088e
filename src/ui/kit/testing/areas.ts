import { DIAGNOSIS_TEXTS } from '../../../diagnosis/texts.ts';
import { SCHEDULING_TEXTS } from '../../../scheduling/texts.ts';
import { chinese } from '../catalog-zh-cn.ts';
import { english, type Translations } from '../catalog.ts';
import { SNAPSHOT_TEXTS } from '../../../snapshot/texts.ts';

const files = import.meta.glob<Translations['en']>(['../i18n/*/*.json', '../../addons/*/i18n/*/*.json'], {
  import: 'default',
  eager: true,
});

/** `shell` for a file of the kit, `logs/views` for one of an add-on. */
const areaOf = (path: string): string =>
  path.replace(/^(\.\.\/)+(addons\/)?/, '').replace(/i18n\/en\/(.*)\.json$/, '$1');

/** Every translation file in both languages. */
export const areas: Readonly<Record<string, Translations>> = Object.fromEntries([
  ['diagnosis-rules', DIAGNOSIS_TEXTS],
  ['scheduling', SCHEDULING_TEXTS],
  ['snapshot-results', SNAPSHOT_TEXTS],
  ...Object.entries(files)
    .filter(([path]) => path.includes('/i18n/en/'))
    .map(
      ([path, en]) =>
        [areaOf(path), { en, 'zh-CN': files[path.replace('/i18n/en/', '/i18n/zh-CN/')] ?? {} }] as const,
    ),
  // The files of the first load are read from the catalogs, so that one missing from catalog-zh-cn.ts is noticed.
  ...Object.entries(english).map(([area, en]) => [area, { en, 'zh-CN': chinese[area] ?? {} }] as const),
]);
