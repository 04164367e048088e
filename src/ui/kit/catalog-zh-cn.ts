import canvas from './i18n/zh-CN/canvas.json';
import captions from './i18n/zh-CN/captions.json';
import compare from './i18n/zh-CN/compare.json';
import decision from './i18n/zh-CN/decision.json';
import faults from './i18n/zh-CN/faults.json';
import inspector from './i18n/zh-CN/inspector.json';
import lessons from './i18n/zh-CN/lessons.json';
import panels from './i18n/zh-CN/panels.json';
import share from './i18n/zh-CN/share.json';
import shell from './i18n/zh-CN/shell.json';
import storage from './i18n/zh-CN/storage.json';
import story from './i18n/zh-CN/story.json';
import terminal from './i18n/zh-CN/terminal.json';
import terms from './i18n/zh-CN/terms.json';
import traffic from './i18n/zh-CN/traffic.json';
import transport from './i18n/zh-CN/transport.json';
import glossaryEntries from './i18n/zh-CN/glossary-entries.json';

/** Simplified Chinese, in a chunk of its own; the areas are those of English. */
export const chinese: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  canvas,
  captions,
  compare,
  decision,
  faults,
  inspector,
  lessons,
  panels,
  share,
  shell,
  storage,
  story,
  terminal,
  terms,
  traffic,
  transport,
  'glossary-entries': glossaryEntries,
};
