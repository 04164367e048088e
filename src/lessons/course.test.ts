/** A newcomer takes the course in order, so the first caption that uses a term must explain it. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LESSONS, readLessonFolder } from '../../scripts/build/lesson-files.ts';
import { COURSE, FIRST_PAGE } from './course.ts';

type Wording = readonly [term: string, explanation: string];

/** `step` is where the term first appears, in a caption or in the picture. */
const TERMS: readonly (readonly [step: string, en: Wording, chinese: Wording])[] = [
  [
    'it-comes-back:who-brings-it-back',
    ['Deployment', 'runs identical Pods'],
    ['Deployment', '运行一组相同的 Pod'],
  ],
  [
    'it-comes-back:who-brings-it-back',
    ['ReplicaSet', 'maintains their number'],
    ['ReplicaSet', '维持副本数量'],
  ],
  ['it-comes-back:really-gone', ['manifest', 'in a file'], ['清单', '写进文件']],
  ['it-comes-back:write-a-deployment', ['image', 'packaged'], ['镜像', '打包好']],
  [
    'how-the-scheduler-chooses:request-cpu',
    ['millicores', '`1000m` is one CPU'],
    ['毫核', '`1000m` 就是 1 个 CPU'],
  ],
  ['how-the-scheduler-chooses:your-guess', ['Txn', 'transaction'], ['Txn', '事务']],
  ['which-pods-are-mine:how-does-it-know', ['selector', 'a query for labels'], ['选择算符', '按标签筛选']],
  ['name-of-another-namespace:why-not-for-me', ['namespace', 'groups objects'], ['命名空间', '给对象分组']],
  ['it-comes-back:write-a-deployment', ['template', 'describes the Pods'], ['模板', '描述 Pod']],
  ['it-comes-back:how-many-then', ['controller', 'a loop'], ['控制器', '循环']],
  ['service-types:cluster-ip', ['kube-proxy', 'writes kernel rules'], ['kube-proxy', '写入内核规则']],
  ['service-types:in-your-app', ['EndpointSlice', 'Their addresses'], ['EndpointSlice', '它们的地址']],
  ['name-of-another-namespace:why-not-for-me', ['CoreDNS', 'DNS server'], ['CoreDNS', 'DNS 服务器']],
  ['name-of-another-namespace:the-baker-finds-it', ['search domain', 'a suffix'], ['搜索域', '后缀']],
  [
    'requests-limits-oomkilled:oom-killed',
    ['CrashLoopBackOff', 'waiting longer'],
    ['CrashLoopBackOff', '等得更久'],
  ],
  ['node-unplugged:given-up', ['NoExecute', 'also evicts'], ['NoExecute', '还会驱逐']],
  [
    'name-of-another-namespace:back-to-your-app',
    ['environment variable', 'a setting'],
    ['环境变量', '一项配置'],
  ],
  ['requests-limits-oomkilled:memory-pressure', ['QoS', 'quality of service'], ['QoS', '服务质量']],
  ['persistent-volumes:where-data-lives', ['provisioner', 'creates volumes'], ['制备器', '创建卷']],
  ['persistent-volumes:another-node', ['cordon', 'unschedulable'], ['封锁', '不可调度']],
  ['persistent-volumes:tied-to-a-node', ['affinity', 'nodes that can use it'], ['亲和性', '哪些节点能用']],
  ['persistent-volumes:tied-to-a-node', ['CSI', 'storage plugin'], ['CSI', '存储插件']],
  ['node-unplugged:when-is-it-missed', ['Lease', 'object with a timestamp'], ['Lease', '记录时间戳']],
  ['node-unplugged:given-up', ['taint', 'repels Pods'], ['污点', '排斥 Pod']],
];

const FIRST_PAGE_IN_MINUTES = 3;

const lessons = COURSE.filter(({ id }) => id !== FIRST_PAGE).map(
  ({ id }) => readLessonFolder(join(LESSONS, id)).lesson,
);

describe.each(['en', 'zh-CN'] as const)('in %s', (locale) => {
  // Each step's caption, then its hints and feedback. Only the teacher sees the notes.
  const captions = lessons.flatMap(({ id, steps, texts }) =>
    steps.flatMap(({ text: step }) =>
      Object.entries(texts[locale].said)
        .filter(([name]) => name.split('.')[0] === step && !name.endsWith('.notes'))
        .map(([name, { what, why }]) => ({ at: `${id}:${name}`, text: `${what} ${why}` })),
    ),
  );

  test.each(TERMS.map(([step, en, chinese]) => [...(locale === 'en' ? en : chinese), step] as const))(
    '%s is explained where it is first used',
    (term, explanation, step) => {
      const first = captions.find(({ text }) => new RegExp(`(?<![a-z])${term}`, 'i').test(text));
      expect(first).toEqual({ at: step, text: expect.stringContaining(explanation) });
    },
  );
});

test('the course takes less than an hour, and at least eight lessons have a task', () => {
  expect(lessons.reduce((sum, { minutes }) => sum + minutes, FIRST_PAGE_IN_MINUTES)).toBeLessThan(60);
  expect(
    lessons.filter(({ steps }) => steps.some(({ kind }) => kind === 'try')).length,
  ).toBeGreaterThanOrEqual(8);
});
