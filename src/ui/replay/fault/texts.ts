import { type Caption, citedCaption, type Variables } from '../../../protocol/cited-text.ts';
import type { Text } from '../../../protocol/text.ts';
import type { TextCode } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/replay-fault.json';
import zhCN from '../../kit/i18n/zh-CN/replay-fault.json';
import { registerCaptions } from '../../story/texts.ts';
import '../parts/texts.ts';

registerCaptions(en, zhCN);

export type Params = NonNullable<Text['params']>;

export type Named<
  Suffix extends string,
  Code = TextCode,
> = Code extends `replay.fault.${infer Name}.${Suffix}` ? Name : never;

export const caption = (what: Named<'what'>, why: Named<'why'>, variables: Variables = {}): Caption =>
  citedCaption(`replay.fault.${what}.what`, `replay.fault.${why}.why`, variables);
