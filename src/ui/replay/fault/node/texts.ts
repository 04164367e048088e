import { type Caption, citedCaption, type Variables } from '../../../../protocol/cited-text.ts';
import en from '../../../kit/i18n/en/replay-node.json';
import zhCN from '../../../kit/i18n/zh-CN/replay-node.json';
import { registerCaptions } from '../../../story/texts.ts';

registerCaptions(en, zhCN);

export type Named<
  Suffix extends string,
  Code = keyof typeof en,
> = Code extends `replay.node.${infer Name}.${Suffix}` ? Name : never;

export const caption = (name: Named<'what'> & Named<'why'>, variables: Variables): Caption =>
  citedCaption(`replay.node.${name}.what`, `replay.node.${name}.why`, variables);
