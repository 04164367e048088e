/** English texts that the first picture does not need. The build takes them out of the catalog (vite.config.ts). */
import { registerTexts } from '../ui/kit/catalog.ts';
import captions from '../ui/kit/i18n/en/captions.json';
import faults from '../ui/kit/i18n/en/faults.json';
import glossaryEntries from '../ui/kit/i18n/en/glossary-entries.json';

registerTexts('en', { ...captions, ...faults, ...glossaryEntries });
