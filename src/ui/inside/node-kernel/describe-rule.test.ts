import { describe, expect, test } from 'vitest';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { chainPurposeOf, describeRule } from './describe-rule.ts';

await loadCatalog('zh-CN');

const en = translatorFor('en');

function said(text: string) {
  const { asks, does, about, endpoint } = describeRule(text);
  return [
    typeof asks === 'string' ? asks : en.say(asks),
    about,
    endpoint,
    does === undefined ? '' : en.say(does),
  ];
}

describe('a rule in the words of a person', () => {
  test.each([
    [
      '-d 10.96.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y',
      ['10.96.0.1:443 tcp', 'default/kubernetes:https', '', ''],
    ],
    [
      '! -s 10.244.0.0/16 -d 10.96.1.2/32 -p tcp -m comment --comment "default/web cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ',
      ['not from 10.244.0.0/16', 'default/web', '', 'mark'],
    ],
    [
      '-m comment --comment "default/web -> 10.244.1.2:80" -m statistic --mode random --probability 0.33333333349 -j KUBE-SEP-MQ4W7Q2CV67URU6Q',
      ['probability 0.333', 'default/web', '10.244.1.2:80', ''],
    ],
    [
      '-p tcp -m comment --comment "default/web" -m tcp -j DNAT --to-destination 10.244.1.2:80',
      ['DNAT to 10.244.1.2:80', 'default/web', '10.244.1.2:80', 'DNAT'],
    ],
    ['-m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT', ['in KUBE-CLUSTER-IP', '', '', 'accept']],
    ['ip daddr . meta l4proto . th dport vmap @service-ips', ['lookup in service-ips', '', '', '']],
    ['meta l4proto tcp dnat to 10.244.1.3:80', ['every packet', '', '10.244.1.3:80', 'DNAT']],
    ['TCP  10.96.0.1:80 rr -> 10.244.1.3:80', ['10.244.1.3:80', '', '10.244.1.3:80', 'round robin']],
  ])('%s', (text, wanted) => {
    expect(said(text)).toEqual(wanted);
  });

  test('where it leaves to chance, tells what each draw leads to', () => {
    const map = '{ 0 : 10.244.1.3 . 80, 1 : 10.244.2.2 . 80 }';
    expect(describeRule(`meta l4proto tcp dnat ip to numgen random mod 2 map ${map}`).slices).toEqual([
      { to: 0.5, endpoint: '10.244.1.3:80' },
      { to: 1, endpoint: '10.244.2.2:80' },
    ]);
  });
});

test('chains are known by their purpose in all three modes', () => {
  expect(['KUBE-SVC-X', 'service-X-default/web/tcp/', 'TCP 10.96.0.1:80'].map(chainPurposeOf)).toEqual([
    'pod',
    'pod',
    'pod',
  ]);
  expect(chainPurposeOf('PREROUTING')).toBeUndefined();
});

test.each([
  'update @affinity-A-default/NAME/tcp/http { ip saddr }',
  'drop comment "default/NAME has no endpoints"',
])('the name of a Service is no verdict in %s', (rule) => {
  const verdicts = ['web', 'reject', 'jump'].map((name) => describeRule(rule.replace('NAME', name)).does);
  expect(verdicts).toEqual(verdicts.map(() => verdicts[0]));
});
