/** The files of the oracle's folder `coredns`, as far as they are played. */
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';

export interface RecordedRecord {
  readonly name: string;
  readonly type: string;
  readonly ttl: number;
  readonly data: string;
}

type Section = readonly RecordedRecord[] | string;

export interface RecordedQuery {
  readonly name?: string;
  readonly type?: string;
  readonly proto?: 'tcp';
  readonly class?: string;
  readonly opcode?: number;
  readonly rd?: boolean;
  readonly cd?: boolean;
  readonly ad?: boolean;
  readonly aa?: boolean;
  readonly edns?: {
    readonly size?: number;
    readonly do?: boolean;
    readonly version?: number;
    readonly options?: Readonly<Record<string, string>>;
  };
  /** A second question in the same packet. */
  readonly twice?: string;
  readonly noQuestion?: boolean;
  readonly response?: boolean;
  readonly raw?: string;
  // The answer:
  readonly none?: 'silence';
  readonly rcode?: string;
  readonly flags?: Readonly<Record<'aa' | 'tc' | 'rd' | 'ra' | 'ad' | 'cd', boolean>>;
  readonly answer?: Section;
  readonly authority?: Section;
  readonly additional?: Section;
  readonly question?: readonly unknown[];
  readonly answeredEdns?: {
    readonly size: number;
    readonly version: number;
    readonly do: boolean;
    readonly options?: string;
  };
  readonly answeredOpcode?: number;
  readonly bytes?: number;
}

export interface RecordedPhase {
  readonly about: string;
  readonly applied?: readonly KubeObject[];
  /** `service default/web` */
  readonly deleted?: readonly string[];
  readonly atSeconds?: number;
  readonly queries?: readonly RecordedQuery[];
  readonly pages?: Readonly<
    Record<string, { readonly status?: number; readonly body?: string; readonly refused?: true }>
  >;
  readonly log?: readonly string[];
}

export interface RecordedLookup {
  readonly name: string;
  readonly program: string;
  readonly exit: number;
  readonly printed: readonly string[];
  readonly queries: readonly {
    readonly type: string;
    readonly name: string;
    readonly proto?: 'tcp';
    readonly edns?: true;
    readonly ad?: true;
    readonly rcode: string;
    readonly answers: number;
    readonly tc?: true;
  }[];
}

export interface Recording {
  readonly corefile?: string;
  readonly objects?: readonly KubeObject[];
  readonly cluster?: {
    readonly namespaces: readonly string[];
    readonly services: readonly Service[];
    readonly endpointSlices: readonly EndpointSlice[];
    readonly pods?: readonly Pod[];
  };
  readonly queries?: readonly RecordedQuery[];
  readonly phases?: readonly RecordedPhase[];
  readonly unstable?: readonly string[];
  readonly resolvConf?: string;
  readonly lookups?: readonly RecordedLookup[];
  readonly logSample?: readonly string[];
  readonly pods?: Readonly<
    Record<string, Readonly<Record<string, unknown>> & { readonly spec: Pod['spec'] }>
  >;
}
