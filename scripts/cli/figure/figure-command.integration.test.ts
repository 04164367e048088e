import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { gbk } from '../../../src/base/testing/encodings.ts';
import { FIGURE_COMMAND } from '../../../src/host/node/cli-commands.ts';
import { parseCommandLine } from '../../../src/host/node/command-line.ts';
import { parseRunLink, RUN_DEFAULTS } from '../../../src/ui/storage/link/run-link.ts';
import { runFigure } from './figure-command.ts';

const ROOT = join(import.meta.dirname, '../../..');
const NAMESPACE = '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\r\n';
/** It boots faster than the default. */
const SMALL = ['--preset', 'nodes-1'];

/** A folder with these files, inside one that has a file of its own. */
function folderWith(files: Readonly<Record<string, string | Buffer>> = {}) {
  const outer = mkdtempSync(join(tmpdir(), 'figure-'));
  onTestFinished(() => rmSync(outer, { recursive: true }));
  const folder = join(outer, 'docs');
  mkdirSync(folder);
  for (const [name, content] of Object.entries({ '../outside.yaml': NAMESPACE, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  async function run(...args: readonly string[]) {
    const [stdout, stderr] = [[] as string[], [] as string[]];
    const output = { log: (text: string) => stdout.push(text), error: (text: string) => stderr.push(text) };
    const status = await runFigure(parseCommandLine(FIGURE_COMMAND, args), folder, output);
    return { status, stdout: stdout.join('\n'), stderr: stderr.join('\n') };
  }
  return {
    folder,
    run,
    read: (name: string) => readFileSync(join(folder, name), 'utf8'),
    list: () => readdirSync(folder).toSorted(),
  };
}

const block = (options: string, ...lines: readonly string[]): string =>
  [`\`\`\`sh orrery ${options}`, ...lines, '```', ''].join('\n');

describe('commands', () => {
  test('give a figure, and Markdown with a link to the same run', async () => {
    const { run, read } = folderWith({ 'k8s/ns.yaml': NAMESPACE });
    const commands = ['kubectl apply -f k8s/', 'kubectl create deploy web --image=nginx -n shop'];
    const { status, stdout, stderr } = await run(
      '--file',
      'k8s',
      '--step',
      '1',
      '--lang',
      'zh-CN',
      '-o',
      'img/web.svg',
      '--site',
      'https://example.org/orrery/#old',
      ...commands,
    );
    const [, alt = '', hash = ''] =
      /^\[!\[(.*)\]\(img\/web\.svg\)\]\(https:\/\/example\.org\/orrery\/(#.*)\)$/.exec(stdout) ?? [];
    expect(stderr).toBe('');
    expect([status, alt]).toEqual([0, expect.stringMatching(/创建 Deployment web/)]);
    expect(read('img/web.svg')).toContain(`<title>${alt}</title>`);
    const files = { 'k8s/ns.yaml': NAMESPACE.replace('\r', '') };
    expect(await parseRunLink(hash)).toEqual({ commands, files, ...RUN_DEFAULTS, step: 1, locale: 'zh-CN' });
  });

  test('that are refused are drawn, but fail as setup', async () => {
    const { run, read, list } = folderWith();
    const refused = 'kubectl get pods --as=bob';
    expect(await run(...SMALL, refused, 'ls')).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining(refused),
    });
    expect(list()).toEqual([]);
    expect(await run(...SMALL, '--site=none', refused)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^!\[.*\]\(get-pods\.svg\)$/),
      stderr: 'warning: The last command fails, and the figure shows that.',
    });
    expect(read('get-pods.svg')).toContain('403');
  });

  test('cannot start an extension, however they spell it', () => {
    const { folder, list } = folderWith({ 'p.js': 'for (;;);' });
    // The guard needs a thread that has not started the sandbox, and test files share theirs.
    const tsx = [
      join(ROOT, 'node_modules/tsx/dist/cli.mjs'),
      '--tsconfig',
      join(ROOT, 'src/ui/tsconfig.json'),
    ];
    const args = ['figure', ...SMALL, '--file=p.js', 'V=load; orrery $V p.js'];
    const { status, stderr } = spawnSync(
      process.execPath,
      [...tsx, join(ROOT, 'scripts/cli/command.ts'), ...args],
      { cwd: folder, encoding: 'utf8' },
    );
    expect([Number(status) > 0, stderr, list()]).toEqual([
      true,
      expect.stringContaining('do not run extension code'),
      ['p.js'],
    ]);
  });

  test('get a note if their link leads to localhost', async () => {
    const { stdout, stderr } = await folderWith().run(...SMALL, 'ls');
    expect([stdout, stderr]).toEqual([
      expect.stringMatching(/^\[!\[.*\)$/),
      expect.stringMatching(/^note: Links lead to http:\/\/localhost:4173, /),
    ]);
  });

  test('with a credential are refused until the flag names it', async () => {
    const { run, list } = folderWith({
      '../.gitignore': 'local.yaml\n',
      'local.yaml': `# mine\n${NAMESPACE}`,
    });
    const commands = ['kubectl apply -f local.yaml', 'kubectl create secret generic db --from-literal=a=b'];
    const args = [...SMALL, '--file=.', ...commands];
    expect([await run(...args), list()]).toEqual([
      {
        status: 2,
        stdout: '',
        stderr: expect.stringMatching(/--allow-credential local\.yaml --allow-credential secret\/db$/),
      },
      ['local.yaml'],
    ]);
    const allowed = await run(...args, '--allow-credential=local.yaml', '--allow-credential=secret/db');
    expect([allowed.status, allowed.stdout]).toEqual([0, expect.stringContaining('--from-literal=a=b')]);
  });

  test('need no flag for a Secret that their document shows anyway', async () => {
    const { run } = folderWith({
      'a.md': block('', 'kubectl create secret generic db --from-literal=a=hunter2'),
    });
    expect((await run(...SMALL, 'a.md')).status).toBe(0);
  });

  test('get a link with the files that they read or that were named, and the sizes of the others', async () => {
    const files = { 'k8s/ns.yaml': NAMESPACE, 'k8s/tls.key': 'private', 'start.txt': 'hello' };
    const { stdout } = await folderWith(files).run(
      ...SMALL,
      '--file=k8s',
      '--file=start.txt',
      'kubectl apply -f k8s',
    );
    const link = await parseRunLink(/#run=[^)]*/.exec(stdout)?.[0] ?? '');
    expect([Object.keys(link?.files ?? {}), link?.omitted]).toEqual([
      ['k8s/ns.yaml', 'start.txt'],
      { 'k8s/tls.key': 7 },
    ]);
  });

  test.each([
    [[], 'Give each command in quotes'],
    [['kubectl', 'get', 'pods'], 'Give each command in quotes'],
    [['--format=png', 'ls'], 'The format is "png"'],
    [['--format=step', 'ls'], 'needs a step number'],
    [['--format=animation', '--step=1', 'ls'], 'takes no step number'],
    [[...SMALL, '--step=9', 'kubectl get ns'], 'There is no step 9. The steps are:\n  1. '],
    [['-o', 'a.png', 'ls'], 'a .svg file'],
    [['--site=javascript:a', 'ls'], 'The site is "javascript:a"'],
    [['--file=none.yaml', 'ls'], 'There is no file "none.yaml"'],
    [['--preset=nodes-101', 'ls'], 'the limit is 100'],
    [Array.from({ length: 21 }, () => 'ls'), 'set the site to none'],
    [['--check', 'ls'], '--check takes Markdown files'],
    [['a.md', 'ls'], 'not both'],
    [['--step=1', 'a.md'], 'write step=… in the block'],
    [['a.md'], 'a.md: ENOENT'],
    [['logo'], 'logo.svg exists and is not a figure'],
  ])('%j exits with 2', async (args, message) => {
    const { run, list } = folderWith({ 'logo.svg': '<svg/>' });
    expect(await run(...args)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
    expect(list()).toEqual(['logo.svg']);
  });
});

describe('a document', () => {
  test('gets its figures, and --check finds each that is out of date', async () => {
    const text =
      `\ufeff# Shop\n${block('file="my ns.yaml" out=img/ns.svg', '# Create it', '$ kubectl apply \\', "  -f 'my ns.yaml'")}End`.replaceAll(
        '\n',
        '\r\n',
      );
    const { folder, run, read, list } = folderWith({ 'README.md': text, 'my ns.yaml': NAMESPACE });
    const check = () => run(...SMALL, '--check', 'README.md');
    const stale = { status: 1, stdout: '', stderr: 'README.md:2: The figure is out of date.' };
    expect([await check(), list()]).toEqual([stale, ['README.md', 'my ns.yaml']]);
    expect(await run(...SMALL, 'README.md')).toEqual({
      status: 0,
      stdout: expect.stringMatching(
        /^README\.md: 1 updated, 0 up to date\n.*Links lead to http:\/\/localhost:4173/,
      ),
      stderr: '',
    });
    expect(
      read('README.md').replace(
        /\r\n<!-- kube-orrery figure -->[^]*\(img\/ns\.svg\)[^]*<!-- end figure -->\r\n/,
        '',
      ),
    ).toBe(text);
    writeFileSync(join(folder, 'img/ns.svg'), read('img/ns.svg').replaceAll('\n', '\r\n'));
    expect((await check()).status).toBe(0);
    writeFileSync(join(folder, 'img/ns.svg'), read('img/ns.svg').replace('shop', 'shed'));
    expect(await check()).toEqual(stale);
  });

  test('keeps its encoding, or is refused', async () => {
    const utf16 = (text: string) => Buffer.from(text, 'utf16le').swap16();
    const text = `\ufeff节点\n${block('format=mermaid', 'ls')}`;
    const { folder, run } = folderWith({ 'a.md': utf16(text), 'b.md': Buffer.from('caf\u00e9', 'latin1') });
    expect(await run(...SMALL, 'a.md', 'b.md')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^b\.md: .*not UTF-8/),
    });
    expect(
      readFileSync(join(folder, 'a.md')).indexOf(
        utf16(`${text}\n<!-- kube-orrery figure -->\n\n\`\`\`mermaid`),
      ),
    ).toBe(0);
  });

  test('is read in UTF-16 without a mark, and in GBK', async () => {
    const text = `# 第一周的作业\n${block('format=mermaid lang=zh-CN', 'ls')}`;
    const { run } = folderWith({ 'a.md': Buffer.from(text, 'utf16le'), 'b.md': Buffer.from(gbk(text)) });
    expect((await run(...SMALL, '--site=none', 'a.md', 'b.md', 'a.md', 'b.md')).stdout.split('\n')).toEqual([
      'a.md: 1 updated, 0 up to date',
      'b.md: 1 updated, 0 up to date',
      'a.md: 0 updated, 1 up to date',
      'b.md: 0 updated, 1 up to date',
    ]);
  });

  test('may show the output of its commands', async () => {
    const text = block('', '$ ls', 'kubectl get ns', '$ kubectl create ns a', 'namespace/a created');
    const { run, list } = folderWith({ 'a.md': text });
    expect(await run(...SMALL, 'a.md')).toMatchObject({
      status: 0,
      stderr: 'a.md:1: warning: This line has no prompt, so it is skipped as output: kubectl get ns',
    });
    expect(list()).toEqual(['a.md', 'create-ns-a.svg']);
  });

  test('with a misplaced mark gets a warning, and fails --check', async () => {
    const { run } = folderWith({ 'a.md': '```sh title="x" orrery\nls\n```\n' });
    const stderr = expect.stringContaining('a.md:1: warning: This block is skipped.');
    expect([await run('a.md'), await run('--check', 'a.md')]).toMatchObject([
      { status: 0, stderr },
      { status: 1, stderr },
    ]);
  });

  describe('that is edited during the run', () => {
    const figure = '\n<!-- kube-orrery figure -->\n![old](a.svg)\n<!-- end figure -->\n';
    const text = block('out=a.svg', 'ls') + figure;

    /** The command has read its files by the time it first waits. */
    async function runWhileSaving(name: string, content: string) {
      const { folder, run, read, list } = folderWith({ 'a.md': text });
      const running = run(...SMALL, 'a.md');
      writeFileSync(join(folder, name), content);
      return { ...(await running), document: read('a.md'), saved: read(name), files: list() };
    }

    test('gets its figures in the new text', async () => {
      const { status, document, files } = await runWhileSaving('a.md', `# Title\n\n${text}\nThe end\n`);
      expect([status, files]).toEqual([0, ['a.md', 'a.svg']]);
      expect(document).toMatch(/^# Title\n\n```sh orrery.*#run=ls.*<!-- end figure -->\n\nThe end\n$/s);
    });

    test.each([
      ['a command', 'a.md', text.replace('ls', 'pwd')],
      ['an alt text', 'a.md', text.replace('old', 'mine')],
      ['a new block', 'a.md', text + block('', 'pwd')],
      ['the picture', 'a.svg', '<svg/>'],
    ])('stays as it was saved if the edit is to %s', async (_, name, content) => {
      expect(await runWhileSaving(name, content)).toMatchObject({
        status: 2,
        stderr: expect.stringContaining('while the command ran, so nothing was written'),
        document: name === 'a.md' ? content : text,
        saved: content,
        files: [...new Set(['a.md', name])],
      });
    });
  });

  test('stays as it is if a block fails', async () => {
    const text = block('out=a.svg', 'ls') + block('out=b.svg', 'false', 'ls');
    const { run, read, list } = folderWith({ 'a.md': text });
    expect(await run(...SMALL, 'a.md')).toMatchObject({
      status: 1,
      stderr: 'a.md:4: A setup command failed with exit code 1: false',
    });
    expect([read('a.md'), list()]).toEqual([text, ['a.md']]);
  });

  test.each([
    [block('file=../outside.yaml', 'ls'), 'outside the document'],
    [block('file=up/outside.yaml', 'ls'), 'outside the document'],
    [block('out=../a.svg', 'ls'), 'outside the document'],
    [block('out=up/new/a.svg', 'ls'), 'outside the document'],
    [block('out=dangling.svg', 'ls'), 'outside the document'],
    [block('out=a.md', 'ls'), 'a .svg file'],
    [block('out=logo.svg', 'ls'), 'is not a figure'],
    [block('stpe=2', 'ls'), '"stpe=2" is not an option'],
    [block('', "echo 'a"), 'unfinished'],
    [block(''), 'There is no command'],
    [block('out=a.svg', 'ls') + block('out=a.svg', 'pwd'), 'a.md:4: a.md:1 writes another figure to a.svg'],
  ])('refuses %j', async (text, message) => {
    const { folder, run, read, list } = folderWith({ 'a.md': text, 'logo.svg': '<svg/>' });
    symlinkSync(dirname(folder), join(folder, 'up'), 'junction');
    symlinkSync(join(dirname(folder), 'new.svg'), join(folder, 'dangling.svg'), 'junction');
    expect(await run(...SMALL, 'a.md')).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    });
    expect([read('a.md'), list().length, readdirSync(dirname(folder)).length]).toEqual([text, 4, 2]);
  });
});
