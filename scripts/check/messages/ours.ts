/** The prose in our kube-apiserver and in everything that it imports from `src/kube` and `src/base`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ESTree, parseSync, Visitor } from 'vite';
import { importsOf } from '../import-graph.ts';
import { HOLE, isProse, type Message } from './message.ts';

const ENTRY = 'src/engine/control-plane/apiserver/apiserver.ts';
const FOLLOWED = /^src\/(engine\/control-plane\/apiserver|kube|base)\/.*\.ts$/;

export function messagesOfModule(path: string, source: string): readonly Message[] {
  const { program } = parseSync(path, source);
  const constants = new Map(
    program.body
      .map((node) => (node.type === 'ExportNamedDeclaration' ? node.declaration : node))
      .flatMap((node) => (node?.type === 'VariableDeclaration' ? node.declarations : []))
      .flatMap(({ id, init }) => (id.type === 'Identifier' && init ? [[id.name, init] as const] : [])),
  );
  const joined = new Set<ESTree.Node>();
  const textOf = (node: ESTree.Node): string => {
    joined.add(node);
    if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
    if (node.type === 'BinaryExpression' && node.operator === '+')
      return textOf(node.left) + textOf(node.right);
    if (node.type === 'TemplateLiteral')
      return node.quasis
        .map(({ value }, i) => `${value.cooked}${node.expressions[i] ? textOf(node.expressions[i]) : ''}`)
        .join('');
    const constant = node.type === 'Identifier' ? constants.get(node.name) : undefined;
    return constant === undefined ? HOLE : textOf(constant);
  };
  const messages: Message[] = [];
  const collect = (node: ESTree.Node): void => {
    if (joined.has(node)) return;
    const text = textOf(node).replaceAll(/\u{FFFC}+/gu, HOLE);
    if (isProse(text)) messages.push({ text, path, line: source.slice(0, node.start).split('\n').length });
  };
  new Visitor({ Literal: collect, TemplateLiteral: collect, BinaryExpression: collect }).visit(program);
  return messages;
}

export function readOurs(root: string): readonly Message[] {
  const paths = new Set([ENTRY]);
  const messages: Message[] = [];
  for (const path of paths) {
    const source = readFileSync(join(root, path), 'utf8');
    for (const imported of importsOf(path, source)) if (FOLLOWED.test(imported)) paths.add(imported);
    messages.push(...messagesOfModule(path, source));
  }
  return messages;
}
