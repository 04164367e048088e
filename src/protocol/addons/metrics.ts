/** What the page asks of the Prometheus that runs in the world, and what comes back. Times are virtual, as everywhere. */

export interface MetricsQuery {
  /** What is known at this instant. */
  readonly atUs: number;
  /** Expressions in PromQL. */
  readonly queries: readonly string[];
  /** Where the graph begins, and how far its points are apart. */
  readonly fromUs: number;
  readonly stepInUs: number;
}

export type MetricLabels = Readonly<Record<string, string>>;

/** A line of the graph. Where a step has no value, the series has no point. */
export interface MetricSeries {
  readonly labels: MetricLabels;
  readonly timesUs: readonly number[];
  readonly values: readonly number[];
}

export interface MetricValue {
  readonly labels: MetricLabels;
  readonly value: number;
}

/** Of very many series only the first are told; the counts are those of all. */
export type MetricsResult =
  /** Prometheus' own words. */
  | { readonly error: string }
  | {
      readonly series: readonly MetricSeries[];
      readonly seriesCount: number;
      /** Values at the instant itself. */
      readonly values: readonly MetricValue[];
      readonly valueCount: number;
      readonly warnings: readonly string[];
    };

export interface MetricsTarget {
  readonly job: string;
  readonly labels: MetricLabels;
  readonly url: string;
  readonly health: 'unknown' | 'up' | 'down';
  /** Why the last scrape failed, or empty. */
  readonly error: string;
  /** When the last completed scrape started; −1 before the first. */
  readonly scrapedAtUs: number;
  readonly intervalInUs: number;
}

/** A scrape job of the loaded configuration. */
export interface MetricsJob {
  readonly name: string;
  /** The roles of its `kubernetes_sd_configs`; empty if its targets are static. */
  readonly roles: readonly string[];
}

export type MetricsAlertState = 'inactive' | 'pending' | 'firing';

export interface MetricsAlert {
  readonly state: MetricsAlertState;
  readonly labels: MetricLabels;
  readonly annotations: MetricLabels;
  readonly activeAtUs: number;
  /** When it went from pending to firing, and the Alertmanager heard of it; −1 before. */
  readonly firedAtUs: number;
}

/**
 * How a receiver gets an alert. It has no integration (`none`), only ones that are not simulated, such as email, or a
 * webhook. With `failed`, no webhook has accepted the alert, and the last attempt failed.
 */
export type NoticeDelivery = 'none' | 'unsimulated' | 'webhook' | 'failed';

/** An alert as the world's Alertmanager has it, for one of its receivers. */
export interface MetricsNotice {
  readonly labels: MetricLabels;
  readonly receiver: string;
  readonly delivery: NoticeDelivery;
  /** A silence or a greater alert holds it back. */
  readonly isMuted: boolean;
  /** Since when it fires. */
  readonly startsAtUs: number;
  /** The turn of its group at which the receiver is told; it may lie ahead. */
  readonly toldAtUs: number;
  /** `group_wait` of its route. */
  readonly groupWaitInUs: number;
}

export interface MetricsRule {
  readonly kind: 'alerting' | 'recording';
  readonly name: string;
  readonly group: string;
  readonly expression: string;
  /** `inactive` for rules that write series. */
  readonly state: MetricsAlertState;
  /** How long the expression must have a result before the alert fires. */
  readonly holdInUs: number;
  readonly intervalInUs: number;
  /** −1 before the first evaluation. */
  readonly evaluatedAtUs: number;
  readonly error: string;
  readonly alerts: readonly MetricsAlert[];
}

/** What Prometheus reports in its view state. Both lists are cut to the first few. */
/** The sum of one counter's series. */
export interface ScrapedCounter {
  readonly name: string;
  readonly value: number;
}

export interface PrometheusDetail {
  readonly kind: 'prometheus';
  readonly upCount: number;
  readonly targetCount: number;
  /** The first few that it has loaded. */
  readonly jobs: readonly { readonly name: string; readonly upCount: number; readonly targetCount: number }[];
  /** The first counter in the latest scrape of some Pods in `default`, by the Pod's key. */
  readonly counters: Readonly<Record<string, ScrapedCounter>>;
  /** The alerting rules. */
  readonly rules: readonly (Pick<MetricsRule, 'name' | 'expression' | 'holdInUs'> & {
    readonly alerts: readonly Pick<MetricsAlert, 'state' | 'labels'>[];
  })[];
}

export interface AlertmanagerDetail {
  readonly kind: 'alertmanager';
  readonly notices: readonly MetricsNotice[];
}

export interface MetricsAnswer {
  readonly atUs: number;
  /** In the order of the questions. */
  readonly results: readonly MetricsResult[];
  /** Those that are down come first; of very many the rest is only counted. */
  readonly targets: readonly MetricsTarget[];
  readonly targetCount: number;
  readonly jobs: readonly MetricsJob[];
  readonly rules: readonly MetricsRule[];
  /** Empty where no Alertmanager runs. */
  readonly notices: readonly MetricsNotice[];
}
