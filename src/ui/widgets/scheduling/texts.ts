/** Importing this file registers the texts of scheduling notes and remedies. */
import { SCHEDULING_TEXTS } from '../../../scheduling/texts.ts';
import { registerTranslations } from '../../kit/catalog.ts';

registerTranslations(SCHEDULING_TEXTS);
