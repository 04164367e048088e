import { Box, Network } from 'lucide-react';
import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import type { PodNetwork } from './model/network.ts';
import css from './network-view.module.css';

const NEIGHBOURS_MAX = 2;
const nameOf = (key: string): string => key.split('/').at(-1) ?? key;

/** The Pod's network namespace, and the veth pair that the CNI plugin adds between it and the node's bridge. */
export function NetworkView({
  network,
  pod,
}: {
  readonly network: PodNetwork;
  readonly pod: string;
}): ReactNode {
  const t = useText();
  const subjects = useSubjects();
  const { link, ip, hasSandbox } = network;
  const rank = (key: string) =>
    subjects.includes(`pods/${key}`) ? 0 : key.startsWith('kube-system/') ? 2 : 1;
  const neighbours = network.neighbours
    .toSorted((a, b) => rank(a.key) - rank(b.key))
    .slice(0, NEIGHBOURS_MAX);
  const hidden = network.neighbours.length - neighbours.length;
  return (
    <section className={css.node} aria-label={t('xray.kubelet.view.network')}>
      <div className={css.pods}>
        <div className={css.column} data-own>
          <div className={css.namespace} data-ahead={!hasSandbox} data-subject="sandbox">
            <h3>
              {t(link === 'host' ? 'xray.kubelet.net.host' : 'xray.kubelet.net.namespace', {
                pod: nameOf(pod),
              })}
            </h3>
            <ul>
              <li data-ahead={!hasSandbox} data-subject="pause">
                <b>pause</b>
                <small>{t('xray.kubelet.net.pause')}</small>
              </li>
              {network.containers.map(({ name, ports, isRunning }) => (
                <li key={name} data-ahead={!isRunning} data-app data-subject={`container:${name}`}>
                  <b>{name}</b>
                  {ports.length > 0 && <code>{ports.map((port) => `:${port}`).join(' ')}</code>}
                </li>
              ))}
            </ul>
            <p className={css.localhost} data-subject="localhost">
              {t('xray.kubelet.net.localhost')}
            </p>
            {link !== 'host' && (
              <p className={css.address} data-ahead={link !== 'up'} data-subject="pod-ip">
                eth0 <b>{link === 'up' ? ip : t('xray.kubelet.net.noIp')}</b>
              </p>
            )}
          </div>
          <div className={css.link} data-link={link}>
            <span data-subject="cni">{t(`xray.kubelet.net.link.${link}`)}</span>
          </div>
        </div>
        {neighbours.map(({ key, ip: address }) => (
          <div key={key} className={css.column}>
            <div className={css.neighbour} data-subject={`pods/${key}`}>
              <Box size="1.2em" aria-hidden />
              <b>{nameOf(key)}</b>
              <code>{address}</code>
            </div>
            <div className={css.link} data-link="up" />
          </div>
        ))}
      </div>
      <div className={css.bridge} data-subject="bridge">
        <Network size="1.2em" aria-hidden />
        <b>{t('xray.kubelet.net.bridge')}</b>
        {hidden > 0 && <small>{t('xray.kubelet.net.more', { count: hidden })}</small>}
        <span data-subject="pod-cidr">
          {t('xray.kubelet.net.cidr')} <code>{network.podCidr}</code>
        </span>
      </div>
    </section>
  );
}
