import { expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

const { type, wait } = terminal();
const PODS = {
  'old-mysql': 'mysql:5.7.30 --command -- sleep 999',
  mysql: 'mysql:8.0.36 --command -- sleep 999',
  mariadb: 'mariadb:10.11.6 --command -- sleep 999',
  postgres: 'postgres:16.2-alpine --command -- sleep 999',
  mongo: 'mongo:7.0.5 --command -- sleep 999',
  redis: 'redis:7.2.4',
  apache: 'httpd:2.4.58',
  python: 'python:3.11.9-slim -- python -m http.server 80',
  slim: 'registry.k8s.io/nginx-slim:0.8',
  tools: 'busybox:1.36 -- httpd -f -v -p 80',
  once: 'redis:6.2.14 --restart=Never -- --version',
};
type(
  Object.entries(PODS)
    .map(([name, rest]) => `kubectl run ${name} --image=${rest}`)
    .join('; '),
  3,
);
wait(90);

test.each([
  ['old-mysql', 'mysql --version', /^mysql {2}Ver 14\.14 Distrib 5\.7\.30,.*$/],
  ['mysql', 'mysqladmin -h db -V', /^mysqladmin {2}Ver 8\.0\.36 .*$/],
  ['mariadb', 'mysql -V', /10\.11\.6-MariaDB/],
  ['postgres', 'psql --version', /^psql \(PostgreSQL\) 16\.2$/],
  ['mongo', 'mongod --version', /^db version v7\.0\.5$/],
  ['mongo', 'mongosh --version', /^\(Kube Orrery: the version of mongosh .* not simulated\)$/],
  ['redis', "sh -c 'redis-cli -v; redis-server -v'", /^redis-cli 7\.2\.4\nRedis server v=7\.2\.4 /],
  ['apache', 'httpd -v', /Apache\/2\.4\.58 /],
  ['python', 'python -V', /^Python 3\.11\.9$/],
  ['python', 'python app.py --version', /can't open file/],
  ['slim', 'nginx -v', /nginx\/1\./],
])('%s: %s', (pod, line, output) => {
  expect(type(`kubectl exec ${pod} -- ${line}`)).toMatch(output);
});

test.each([
  ['apache', 'Server: Apache/2.4.58 (Unix)'],
  ['python', 'Server: SimpleHTTP/0.6 Python/3.11.9'],
])("%s sends its tag's version", (pod, header) => {
  const address = type(`kubectl get pod ${pod} -o jsonpath='{.status.podIP}'`);
  expect(type(`kubectl exec tools -- wget -S -O /dev/null ${address}`)).toContain(header);
});

test('logs have the version, and a version flag ends a container', () => {
  expect(type('kubectl logs apache')).toContain('AH00489: Apache/2.4.58 ');
  expect(type('kubectl logs once; kubectl get pod once')).toMatch(/v=6\.2\.14 .*Completed/s);
});
