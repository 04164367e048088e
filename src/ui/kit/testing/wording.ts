/** Words and phrases that user-facing text must not use, each with the standard term to use instead. */
import type { Locale } from '../catalog.ts';

interface BannedWording {
  readonly pattern: RegExp;
  readonly use: string;
}

const ban = (pattern: RegExp, use: string): BannedWording => ({ pattern, use });

/** Chinese variants of the terms in `i18n/glossary.json` are listed there. */
const BANNED_WORDING: Readonly<Record<Locale, readonly BannedWording[]>> = {
  en: [
    ban(/\b(anew|afresh)\b/i, 'again, new, or a verb with re-'),
    ban(/\b(by|the) lot\b/i, 'at random, random tie-break'),
    ban(/\bwish(es)?\b/i, 'desired state, request'),
    ban(/\b(deeds?|errands?)\b/i, 'operation, pending call'),
    ban(/\broads?\b/i, 'path, runtime chain'),
    ban(/\bdoors?\b/i, 'endpoint, port'),
    ban(/\bdemos?\b/i, 'lesson'),
    ban(/\btake home\b/i, 'export'),
    ban(/\b(the|cluster) map\b/i, 'the scene'),
    ban(/\bfilms?\b/i, 'video'),
    ban(/\bf(alls?|ell|allen) (ill|silent)\b/i, 'fails its probe, stops responding'),
    ban(/\bhas to do with\b/i, 'concerns, is related to'),
    ban(/\btells of\b/i, 'shows, reports'),
    ban(/\bhere stands\b/i, 'this shows'),
    ban(/\bis no (valid|JSON|YAML)\b/, 'is not valid'),
    ban(/\bfor good\b/i, 'permanently'),
    ban(/\bin good order\b/i, 'gracefully'),
    ban(/\bunder way\b/i, 'in flight, in progress'),
    ban(/\bnode(-\d+)? is closed\b/i, 'is cordoned'),
    ban(/\bDNS questions?\b/i, 'DNS query'),
    ban(/\bfiles that turn\b/i, 'log rotation'),
    ban(/\b(large code|wipe the pen|your own window)\b/i, 'Show QR code, Erase, Speaker view'),
  ],
  'zh-CN': [
    ban(/(?<![\w/.-])Node(?![\w.-]| 对象| 鉴权)/, '节点; for the API object, Node 对象'),
    ban(/(?<![\w/.:=-])scheduler(?![\w/.-])/, '调度器'),
    ban(/(?<![\w/.:=-])namespace(?![\w/.:=-])/, '命名空间; for the API object, Namespace'),
    ban(/API server/i, 'API 服务器 or kube-apiserver'),
    ban(/地图/, '集群图'),
    ban(/抽签/, '随机'),
    ban(/附加组件/, '插件'),
    ban(/续订|续期/, '续约'),
    ban(/身份验证/, '认证'),
    ban(/(变更|验证)性/, '变更准入, 验证准入'),
    ban(/校验(?!和)/, '验证; for the request stage, 对象验证'),
    ban(/存储的?申请/, '申领'),
    ban(/排空/, '腾空'),
    ban(/(正在|都在|一直在?|继续) watch/, '监视 for the verb; the noun stays watch'),
    ban(/金丝雀先飞/, '灰度（金丝雀）发布'),
    ban(/\d 以前/, '… 及更早版本'),
  ],
};

const PLACEHOLDER_OR_CODE = /\{\w+(?:\}|, \w+)|`[^`]*`/g;

/** One message for each banned wording in the text. Placeholders and code spans are ignored. */
export function wordingProblems(text: string, locale: Locale): string[] {
  const prose = text.replace(PLACEHOLDER_OR_CODE, ' ');
  return BANNED_WORDING[locale].flatMap(({ pattern, use }) => {
    const found = pattern.exec(prose);
    return found === null ? [] : [`"${found[0]}": use ${use}`];
  });
}
