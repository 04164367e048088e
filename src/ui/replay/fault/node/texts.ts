import type { Text } from '../../../../protocol/text.ts';
import en from '../../../kit/i18n/en/replay-node.json';
import zhCN from '../../../kit/i18n/zh-CN/replay-node.json';
import { registerCaptions } from '../../../story/texts.ts';
import type { Params } from '../texts.ts';

registerCaptions(en, zhCN);

export type Named<
  Suffix extends string,
  Code = keyof typeof en,
> = Code extends `replay.node.${infer Name}.${Suffix}` ? Name : never;

export const textOf = <Suffix extends 'what' | 'why'>(
  name: Named<Suffix>,
  suffix: Suffix,
  params: Params,
): Text => ({ code: `replay.node.${name}.${suffix}`, params });
