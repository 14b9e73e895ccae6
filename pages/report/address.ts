// What the reader has chosen, in the address of the page: #standby+log+follow=trade+t=7740. The back button and a reload keep it.
import { type Signal, useSignal, useSignalEffect } from '@preact/signals';
import { useLayoutEffect, useState } from 'preact/hooks';

/** Browsers limit how often a page may change its address. */
const REST_MS = 200;

function words_in_address(): string[] {
  return location.hash.slice(1).split(/\+|%2B/i).filter(Boolean);
}

// Setting location.hash would scroll to the top when the last word goes.
const address_with = (words: string[]) => location.href.split('#')[0] + (words.length > 0 ? `#${words.join('+')}` : '');

/** The browser sends no `hashchange` when the page itself changes its address. */
const WORDS_SET = 'wordsset';

function useWindowEvent(type: string, follow: (event: Event) => void): void {
  useLayoutEffect(() => {
    window.addEventListener(type, follow);
    return () => { window.removeEventListener(type, follow); };
  }, []);
}

function useAddress(): string[] {
  const [words, set_words] = useState(words_in_address);
  const follow = () => { set_words(words_in_address()); };
  useWindowEvent('hashchange', follow);
  useWindowEvent(WORDS_SET, follow);
  return words;
}

/** A choice can change the height of what is above its control. The page then scrolls by as much, before it is painted. */
function hold_in_place(control: Element | null): void {
  if (!control || control === document.body) return;
  const { top } = control.getBoundingClientRect();
  requestAnimationFrame(() => {
    if (control.isConnected) scrollBy({ top: control.getBoundingClientRect().top - top, behavior: 'instant' });
  });
}

/** With its "=", so that a switch can have the name of a choice. */
const key_of = (word: string) => word.replace(/=.*/, '=');

/** Replaces the words with these keys. Others stay. */
function set_words(keys: string[], wanted: string[]): void {
  hold_in_place(document.activeElement);
  history.pushState(null, '', address_with([...words_in_address().filter((word) => !keys.includes(key_of(word))), ...wanted]));
  window.dispatchEvent(new CustomEvent(WORDS_SET, { detail: keys }));
}

const value_in = (words: string[], key: string) => words.find((word) => word.startsWith(`${key}=`))?.slice(key.length + 1);

/** The value of the word KEY=VALUE. A new one ends the choices with the keys in `dependent`. */
export function useChoice(key: string, dependent: string[] = []): [string | undefined, (value?: string) => void] {
  return [value_in(useAddress(), key), (value) => { set_words([key, ...dependent].map((one) => `${one}=`), value === undefined ? [] : [`${key}=${value}`]); }];
}

/** One of `count` things. The address counts from 1, and has no word for `usual`. */
export function usePosition(key: string, count: number, usual = 0, dependent: string[] = []): [number, (position: number) => void] {
  const [value, choose] = useChoice(key, dependent);
  const stated = Number(value) - 1;
  return [Number.isInteger(stated) && stated >= 0 && stated < count ? stated : usual, (position) => { choose(position === usual ? undefined : String(position + 1)); }];
}

/** Bit i is set if the address has word i. */
export function useSwitches(words: string[]): [number, (bits: number) => void] {
  const address = useAddress();
  const choose = (bits: number) => { set_words(words, words.filter((_, i) => bits & (1 << i))); };
  return [words.reduce((bits, word, i) => (address.includes(word) ? bits | (1 << i) : bits), 0), choose];
}

/** The time of a stage. The address gets it once it rests. */
export function useLinkedTime(key: string): Signal<number | undefined> {
  const read = () => {
    const at_s = Number(value_in(words_in_address(), key));
    return at_s >= 0 ? at_s : undefined;
  };
  const time = useSignal(read());
  useWindowEvent('hashchange', () => { time.value = read(); });
  useWindowEvent(WORDS_SET, (event) => {
    if ((event as CustomEvent<string[]>).detail.includes(`${key}=`)) time.value = read();
  });
  useSignalEffect(() => {
    const at_s = time.value;
    if (at_s === undefined || at_s === read()) return undefined;
    // Rounding down would give the state before a moment.
    const word = `${key}=${Math.ceil(at_s * 1000) / 1000}`;
    const timer = setTimeout(() => { history.replaceState(null, '', address_with([...words_in_address().filter((one) => key_of(one) !== key_of(word)), word])); }, REST_MS);
    return () => { clearTimeout(timer); };
  });
  return time;
}
