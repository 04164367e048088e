/** A card's icon, accent and texts. */
import {
  BellRing,
  BookA,
  Box,
  ChartColumn,
  ChartLine,
  Ellipsis,
  FileText,
  Funnel,
  Gauge,
  Globe,
  Hourglass,
  Layers,
  LayoutDashboard,
  type LucideIcon,
  PanelTop,
  Search,
  Settings2,
  Signpost,
} from 'lucide-react';
import type { CSSProperties } from 'react';
import type { Translate } from '../kit/i18n.ts';
import { iconOf } from '../kit/part-icon.tsx';
import type { Box as Bounds } from './layout/geometry.ts';
import type { ComponentKind, Flow } from './model/components.ts';
import type { Component } from './model/inventory.ts';
import './texts.ts';

/** The icon, and the flow whose color it has while lit. */
export const CARD_LOOKS: Readonly<Record<ComponentKind, readonly [LucideIcon, Flow?]>> = {
  kubectl: [iconOf('kubectl'), 'api'],
  'load-balancer': [iconOf('load-balancer'), 'api'],
  apiserver: [iconOf('kube-apiserver'), 'api'],
  etcd: [iconOf('etcd'), 'etcd'],
  scheduler: [iconOf('kube-scheduler'), 'api'],
  'controller-manager': [iconOf('kube-controller-manager'), 'api'],
  node: [iconOf('node')],
  kubelet: [iconOf('kubelet'), 'api'],
  runtime: [iconOf('runtime'), 'cri'],
  'kube-proxy': [iconOf('kube-proxy'), 'rules'],
  kernel: [iconOf('node-kernel'), 'entry'],
  users: [iconOf('clients'), 'entry'],
  'cloud-load-balancer': [iconOf('load-balancer'), 'entry'],
  browser: [PanelTop, 'api'],
  kibana: [ChartColumn, 'search'],
  karmada: [Layers, 'propagate'],
  member: [Globe, 'propagate'],
  unscheduled: [Hourglass],
  'more-pods': [Ellipsis],
  'more-nodes': [iconOf('node')],
  app: [Box, 'call'],
  filebeat: [FileText, 'ship'],
  ingress: [Signpost, 'route'],
  dashboard: [LayoutDashboard, 'api'],
  coredns: [BookA, 'dns'],
  'metrics-server': [Gauge, 'usage'],
  'prometheus-operator': [Settings2, 'scrape'],
  alertmanager: [BellRing, 'alert'],
  prometheus: [ChartLine, 'scrape'],
  logstash: [Funnel, 'index'],
  elasticsearch: [Search, 'search'],
};

export function nameOf({ name, kind, aliases }: Component, t: Translate): string {
  return name || t.say({ code: `architecture.name.${kind}`, params: { n: aliases.length } });
}

export const boundsStyle = ({ x, y, width, height }: Bounds): CSSProperties => ({
  left: x,
  top: y,
  width,
  height,
});
