"""Time, memory and FLOPs of the fusion by CST and SGST, compared with the published code and vanilla attention.

The paper reports 13 times the speed at 512x512 with plain attention, which writes the attention maps to memory; fused
attention does not. Each measurement runs in a new process, to measure its peak memory.
"""

import argparse
import multiprocessing
import os
import statistics
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from itertools import product

import torch
from torch.nn.attention import SDPBackend, sdpa_kernel
from torch.utils.flop_counter import FlopCounterMode

from isomer.model.config import HeadName, IsomerConfig
from isomer.model.network import Isomer

KERNELS = {"plain": SDPBackend.MATH, "fused": SDPBackend.FLASH_ATTENTION}


@dataclass(frozen=True)
class Case:
    """A measured network and its input."""

    encoder: str
    fusion: str
    attention: str
    size: int
    device: str


@dataclass(frozen=True)
class Result:
    """Median times for one image, and the peak memory in addition to that before the first run."""

    milliseconds: float
    fusion_milliseconds: float
    gigaflops: float
    peak_megabytes: float


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--encoders", nargs="+", default=["dinov2"], help="encoders to measure")
    parser.add_argument("--sizes", nargs="+", type=int, default=[256, 384, 512], help="input sizes in pixels")
    parser.add_argument("--attentions", nargs="+", choices=KERNELS, default=list(KERNELS), help="attention kernels")
    parser.add_argument("--device", default="cpu", help="PyTorch device")
    parser.add_argument("--repeats", type=int, default=5, help="runs of each network")
    parser.add_argument("--threads", type=int, default=os.cpu_count(), help="CPU threads")
    arguments = parser.parse_args()

    print(f"{torch.__version__}, {arguments.device}, {arguments.threads} threads, {arguments.repeats} repeats")
    print("| encoder | attention | size | fusion | network ms | fusion ms | GFLOPs | peak MB | x slower |")
    print("| --- | --- | --- | --- | --- | --- | --- | --- | --- |")
    for encoder, attention, size in product(arguments.encoders, arguments.attentions, arguments.sizes):
        first = None
        for fusion in ("isomer", "published", "vanilla"):
            case = Case(encoder, fusion, attention, size, arguments.device)
            needed = 2 * 4 * 8 * (size // 4) ** 4  # bytes: scores and their softmax, 8 heads, at stride 4
            if (fusion, attention, arguments.device) == ("vanilla", "plain", "cpu") and needed > _available_memory():
                print(f"| {encoder} | {attention} | {size} | {fusion} | needs {needed / 1e9:.0f} GB | | | | |")
                continue
            result = _measure_in_new_process(case, arguments.repeats, arguments.threads)
            first = first or result
            print(
                f"| {encoder} | {attention} | {size} | {fusion} | {result.milliseconds:.1f} "
                f"| {result.fusion_milliseconds:.1f} | {result.gigaflops:.2f} | {result.peak_megabytes:.0f} "
                f"| {result.milliseconds / first.milliseconds:.2f} |",
                flush=True,
            )


def _measure_in_new_process(case: Case, repeats: int, threads: int) -> Result:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(measure, case, repeats, threads).result()


@torch.inference_mode()
def measure(case: Case, repeats: int, threads: int) -> Result:
    """Time the network and, with hooks, its four fusion modules."""
    torch.set_num_threads(threads)
    network = _create_network(case).to(case.device)
    images = torch.rand(2, 1, 3, case.size, case.size, device=case.device)
    initial_memory = _memory(case.device)
    in_fusion = 0.0

    def now() -> float:
        if case.device != "cpu":
            torch.cuda.synchronize()
        return time.perf_counter()

    def enter(*_: object) -> None:
        nonlocal in_fusion
        in_fusion -= now()

    def leave(*_: object) -> None:
        nonlocal in_fusion
        in_fusion += now()

    for stage in range(4):
        fusion = network.get_submodule(f"fusion_module{stage}")
        fusion.register_forward_pre_hook(enter)
        fusion.register_forward_hook(leave)
    totals, fusions = [], []
    with sdpa_kernel([KERNELS[case.attention], SDPBackend.MATH] if case.attention == "fused" else SDPBackend.MATH):
        for _ in range(repeats + 1):
            in_fusion = 0.0
            start = now()
            network(images[0], images[1])
            totals.append(now() - start)
            fusions.append(in_fusion)
    return Result(
        1000 * statistics.median(totals[1:]),
        1000 * statistics.median(fusions[1:]),
        _flops(case) / 1e9,
        (_memory(case.device) - initial_memory) / 1e6,
    )


def _create_network(case: Case) -> Isomer:
    head: HeadName = "pyramid" if case.encoder == "dinov2" else "mlp"  # as in the default model, and in the paper
    return Isomer(IsomerConfig(case.encoder, case.fusion, head=head)).eval()


def _flops(case: Case) -> int:
    network = _create_network(case).to("meta")
    images = torch.empty(2, 1, 3, case.size, case.size, device="meta")
    with sdpa_kernel(SDPBackend.MATH), FlopCounterMode(display=False) as counter:
        network(images[0], images[1])
    return int(counter.get_total_flops())


def _memory(device: str) -> int:
    """Return the peak memory so far in bytes."""
    if device != "cpu":
        return torch.cuda.max_memory_allocated()
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)


def _available_memory() -> float:
    """Return the memory for a measurement in bytes."""
    return 0.9 * os.sysconf("SC_AVPHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")


if __name__ == "__main__":
    main()
