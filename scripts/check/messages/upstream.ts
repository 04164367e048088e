/** The strings of the Go packages that kube-apiserver is built from. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { goStringsOf, textOf, withoutVerbs } from './go-literals.ts';
import type { Message } from './message.ts';

export const MAIN_PACKAGE = 'cmd/kube-apiserver';

/** Tests, the API's documentation, and the files that OpenShift adds to its copies of Kubernetes. */
const SKIPPED =
  /_test\.go$|swagger_doc_generated|generated\.openapi|\.pb\.go$|^patch_|openshift|^(validation|rest|with_not_ready)_patch\.go$/;

/** Anything longer is a document or a program. */
const TEXT_LENGTH_MAX = 1000;

function folderOf(root: string, importPath: string): string | undefined {
  return [
    importPath.replace('k8s.io/kubernetes/', ''),
    `staging/src/${importPath}`,
    `vendor/${importPath}`,
  ].find((folder) => importPath.includes('.') && existsSync(join(root, folder)));
}

function importsOf(source: string): readonly string[] {
  const blocks = source.match(/^import (\([^]*?^\)|.*)/gm) ?? [];
  return blocks.flatMap((block) => [...block.matchAll(/"([^"\n]+)"/g)].map(([, path = '']) => path));
}

export function messagesOfPackage(sources: ReadonlyMap<string, string>): readonly Message[] {
  const strings = [...sources].flatMap(([path, source]) =>
    goStringsOf(source).map((string) => ({ ...string, path })),
  );
  const constants = new Map(
    strings.flatMap((string) => (string.name === undefined ? [] : [[string.name, string]])),
  );
  return strings.flatMap(({ path, ...string }) => {
    // A name may also be a local variable that has other values, and a string need not be a format.
    const texts = [textOf(string, constants), textOf(string, new Map())];
    return [...new Set([...texts, ...texts.map(withoutVerbs)])]
      .filter((text) => /\w/.test(text) && !/openshift/i.test(text) && text.length <= TEXT_LENGTH_MAX)
      .map((text) => ({ text, path, line: string.line }));
  });
}

export function readUpstream(root: string): readonly Message[] {
  const folders = new Set([MAIN_PACKAGE]);
  const messages: Message[] = [];
  // Iterating over a Set also visits what is added meanwhile.
  for (const folder of folders) {
    const sources = new Map(
      readdirSync(join(root, folder))
        .filter((name) => name.endsWith('.go') && !SKIPPED.test(name))
        .map((name) => [`${folder}/${name}`, readFileSync(join(root, folder, name), 'utf8')]),
    );
    for (const importPath of [...sources.values()].flatMap(importsOf)) {
      const imported = folderOf(root, importPath);
      if (imported !== undefined) folders.add(imported);
    }
    for (const message of messagesOfPackage(sources)) messages.push(message);
  }
  return messages;
}
