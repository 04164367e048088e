import { textsOf } from '../../rule.ts';
import type english from './en.json';

export const text = textsOf<typeof english>();
