/** Mounts the companion above the page. A first visit does not wait for this file. */
import { mount } from 'svelte';
import Companion from './Companion.svelte';

mount(Companion, { target: document.body, anchor: document.body.firstChild! });
